# The witness is so slow that nobody is up to date: the region that could help never seemed caught up.
dsqlsim: 1
name: slow-witness-during-return
duration: 140s
topology: {architecture: dsql-multi-region, shards: 1, partitions: 1}
workload:
  - {name: va, region: us-east-1, arrivals: 5/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 10s}
  - {name: oh, region: us-east-2, arrivals: 5/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 10s}
faults:
  - {at: 5s, for: 10s, region-outage: us-east-2}
  - {at: 30s, impair: {isolate: [{role: journal, region: us-west-2}], delay: 1s}}
