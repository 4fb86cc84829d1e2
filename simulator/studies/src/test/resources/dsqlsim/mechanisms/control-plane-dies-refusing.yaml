dsqlsim: 1
name: control-plane-dies-refusing
duration: 200s
topology: {architecture: dsql-multi-region, shards: 2, partitions: 2}
workload:
  - {name: va, region: us-east-1, arrivals: 5/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
  - {name: oh, region: us-east-2, arrivals: 5/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {at: 5s, for: 10s, region-outage: us-east-2}
  - {at: 5s, for: 10s, region-outage: us-west-2}
  - {at: 12s, crash: {role: control-plane, region: us-east-1}}
