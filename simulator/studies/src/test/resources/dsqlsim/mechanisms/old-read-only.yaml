# Some read-only transactions exceed the age limit.
dsqlsim: 1
name: old-read-only
duration: 5s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1, partitions: 1}
workload:
  - {name: app, arrivals: 20/s, transactions: {reads: 1, work: exponential(500ms)}}
settings:
  limits.transaction-age: 1s
