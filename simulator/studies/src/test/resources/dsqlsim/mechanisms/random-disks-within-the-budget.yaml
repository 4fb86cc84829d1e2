dsqlsim: 1
name: random-disks-within-the-budget
duration: 10m
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 2, partitions: 2}
workload:
  - {name: va, region: us-east-1, arrivals: 2/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {at: 5s, for: 8m, random: {kinds: [crash, pause, partition, zone-outage, disk], mtbf: 2s, mttr: 2s, budget: survivable}}
