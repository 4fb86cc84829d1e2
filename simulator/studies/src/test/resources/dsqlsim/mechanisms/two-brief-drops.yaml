dsqlsim: 1
name: two-brief-drops
duration: 20s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2}
workload:
  - {name: virginia, region: us-east-1, arrivals: 20/s, timeout: 500ms, transactions: {reads: 2, writes: 2}}
  - {name: ohio, region: us-east-2, arrivals: 20/s, timeout: 500ms, transactions: {reads: 2, writes: 2}}
settings: {adjudicator.promise-interval: 5ms}
faults:
  - {at: 1s, for: 1800ms, every: 11s, count: 2, partition: {between: [[us-east-1], [us-east-2]]}}
