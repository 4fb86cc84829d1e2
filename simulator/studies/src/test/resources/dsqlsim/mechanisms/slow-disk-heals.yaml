dsqlsim: 1
name: slow-disk-heals
duration: 60s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 2, partitions: 2}
workload:
  - {name: va, region: us-east-1, arrivals: 5/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {at: 5s, for: 1s, disk: {role: journal, slow: x10000}}
