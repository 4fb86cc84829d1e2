dsqlsim: 1
seed: 6173000024
duration: 38s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 2}
workload:
  - {arrivals: 18/s, keys: {space: 100}, name: app, region: us-east-1, timeout: 2s, transactions: [{name: order, reads: 1, writes: 1}, {name: lookup, reads: 2}]}
faults:
  - {at: 8s, for: 10s, impair: {between: [us-east-1, us-east-1], loss: 9%}}
objectives: {rto: 7.5s}
