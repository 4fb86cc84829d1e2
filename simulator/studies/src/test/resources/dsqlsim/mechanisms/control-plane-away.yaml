dsqlsim: 1
name: control-plane-away
question: Does a region go on while its control plane is away?
duration: 60s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 1}
workload:
  - {name: virginia, region: us-east-1, arrivals: 20/s, transactions: {reads: 2, writes: 2}, keys: {space: 10000, table: t}, timeout: 2s}
  - {name: ohio, region: us-east-2, arrivals: 20/s, transactions: {reads: 2, writes: 2}, keys: {space: 10000, table: t}, timeout: 2s}
faults:
  - {id: first, at: 10s, for: 10s, crash: {role: control-plane, region: us-east-1}}
  - {id: second, at: 30s, for: 10s, pause: {role: control-plane, region: us-east-2}}
