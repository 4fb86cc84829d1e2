dsqlsim: 1
seed: 2
duration: 60s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 2}
workload:
  - {name: app, region: us-east-1, arrivals: 18/s, timeout: 2s, transactions: {reads: 1, writes: 1}}
objectives: {rto: 2s}
faults:
  - {id: f10, at: 10s, for: 24s, impair: {between: [us-east-1, us-east-1], loss: 7.5%}}
