dsqlsim: 1
name: control-plane-and-the-other-journal-away
question: Is a region voted out because only its control plane is away, and a journal of the other?
duration: 120s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 1, partitions: 1}
workload:
  - {name: virginia, region: us-east-1, arrivals: 20/s, transactions: {reads: 2, writes: 2}, keys: {space: 10000, table: t}, timeout: 2s}
  - {name: ohio, region: us-east-2, arrivals: 20/s, transactions: {reads: 2, writes: 2}, keys: {space: 10000, table: t}, timeout: 2s}
faults:
  - {id: control, at: 10s, for: 5s, crash: {role: control-plane, region: us-east-1}}
  - {id: journal, at: 10s, for: 5s, crash: {role: journal, region: us-east-2}}
