# A drain and a repair end together, and only a faster drain shortens the outage.
dsqlsim: 1
seed: 1527000097
duration: 39s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 2}
workload:
  - {arrivals: 30/s, keys: {space: 100000}, name: app, region: us-east-1, timeout: 3s, transactions: [{name: order, reads: 1, writes: 1}, {name: lookup, reads: 2}]}
faults:
  - {at: 9s, for: 10s, partition: {between: [us-east-1b, us-east-1c]}}
