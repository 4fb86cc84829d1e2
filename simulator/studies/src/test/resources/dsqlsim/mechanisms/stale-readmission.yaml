dsqlsim: 1
name: stale-readmission
duration: 300s
topology: {architecture: dsql-multi-region, shards: 1}
workload:
  - {name: va, region: us-east-1, arrivals: 3/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
  - {name: oh, region: us-east-2, arrivals: 3/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {at: 5s, for: 20s, region-outage: us-east-2}
  - {at: 30s, for: 120s, region-outage: us-west-2}
  - {at: 40s, for: 1s, disk: {role: journal, region: us-west-2, lose: true}}
  - {at: 100s, region-outage: us-east-2}
