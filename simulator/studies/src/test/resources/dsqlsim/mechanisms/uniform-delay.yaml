dsqlsim: 1
name: uniform-delay
duration: 30s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 3}
workload:
  - {name: virginia, region: us-east-1, arrivals: 20/s, timeout: 500ms, transactions: {reads: 2, writes: 2}}
settings: {adjudicator.promise-interval: 5ms}
faults:
  - {at: 1s, impair: {between: [us-east-1a, us-east-1b], delay: 10ms}}
  - {at: 1s, impair: {between: [us-east-1a, us-east-1c], delay: 10ms}}
  - {at: 1s, impair: {between: [us-east-1b, us-east-1c], delay: 10ms}}
