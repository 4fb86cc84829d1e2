dsqlsim: 1
name: two-disks
duration: 8m
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1}
workload:
  - {name: va, region: us-east-1, arrivals: 5/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {at: 200s, for: 1s, disk: {role: journal, zone: us-east-1b, lose: true}}
  - {at: 230s, for: 1s, disk: {role: journal, zone: us-east-1c, lose: true}}
