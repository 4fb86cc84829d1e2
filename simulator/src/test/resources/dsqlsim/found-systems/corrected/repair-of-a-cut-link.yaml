dsqlsim: 1
seed: 1704000292
duration: 39s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1}
workload:
  - {arrivals: 24/s, keys: {space: 100000}, name: app, region: us-east-1, timeout: 5s, transactions: {reads: 1, writes: 2, work: 20ms}}
faults:
  - {at: 9s, for: 8s, partition: {between: [us-east-1c, us-east-1a], clients: true}}
