# A region is back when journals have dropped what it missed, and the only one that has it is gone.
dsqlsim: 1
name: alone-without-all-data
duration: 30s
topology: {architecture: dsql-multi-region, shards: 1, partitions: 1}
workload:
  - {name: va, region: us-east-1, arrivals: 5/s, transactions: {writes: 1}, timeout: 2s}
faults:
  - {at: 2s, for: 20s, region-outage: us-east-2}
  - {at: 20s, region-outage: us-east-1}
settings: {journal.retention: 3s}
