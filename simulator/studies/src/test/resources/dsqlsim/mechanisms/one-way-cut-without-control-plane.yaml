dsqlsim: 1
name: one-way-cut-without-control-plane
question: Is a region voted out that hears nobody, while its control plane is away?
duration: 160s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 2, partitions: 1}
workload:
  - {name: ohio, region: us-east-2, arrivals: 20/s, transactions: {reads: 2, writes: 2}, keys: {space: 10000, table: t}, timeout: 2s}
  - {name: virginia, region: us-east-1, arrivals: 20/s, transactions: {reads: 2, writes: 2}, keys: {space: 10000, table: t}, timeout: 2s}
faults:
  - {id: control, at: 10s, for: 120s, crash: {role: control-plane, region: us-east-1}}
  - {id: cut, at: 20s, for: 100s, partition: {between: [[us-east-2], [us-east-1]], direction: outbound}}
