dsqlsim: 1
seed: 1672000183
duration: 49s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 2}
workload:
  - {clients: {count: 6, think: exponential(500ms)}, keys: {space: 100000}, name: app, region: us-east-1, timeout: 5s, transactions: [{name: order, reads: 1, writes: 1}, {name: lookup, reads: 2}]}
faults:
  - {at: 9s, for: 11s, partition: {between: [us-east-1a, us-east-1b], clients: true}}
  - {at: 19s, for: 13s, partition: {between: [us-east-1c, us-east-1a]}}
