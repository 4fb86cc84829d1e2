dsqlsim: 1
name: one-disk-during-return
duration: 200s
topology: {architecture: dsql-multi-region, shards: 1}
workload:
  - {name: va, region: us-east-1, arrivals: 3/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
  - {name: oh, region: us-east-2, arrivals: 3/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {at: 5s, for: 60s, region-outage: us-east-2}
  - {at: 68s, for: 1s, disk: {role: journal, region: us-west-2, lose: true}}
  - {at: 68s, for: 4s, crash: {role: journal, region: us-west-2}}
