# A replica is down during a readmission, and its control plane afterwards: candidates have to tell it.
dsqlsim: 1
name: journal-misses-a-readmission
duration: 200s
topology: {architecture: dsql-multi-region, shards: 1, partitions: 1}
workload:
  - {name: va, region: us-east-1, arrivals: 5/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
  - {name: oh, region: us-east-2, arrivals: 5/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {at: 5s, for: 10s, region-outage: us-east-2}
  - {at: 75.5s, for: 5s, crash: {role: journal, region: us-west-2}}
  - {at: 80s, crash: {role: control-plane, region: us-west-2}}
  - {at: 120s, region-outage: us-east-1}
