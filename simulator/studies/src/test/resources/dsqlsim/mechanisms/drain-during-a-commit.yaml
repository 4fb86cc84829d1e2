dsqlsim: 1
name: drain-during-a-commit
duration: 16s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1}
workload:
  - {name: app, arrivals: 15/s, transactions: {reads: 1, writes: 1}}
faults: [{at: 2s, partition: {between: [us-east-1a, us-east-1b]}}]
