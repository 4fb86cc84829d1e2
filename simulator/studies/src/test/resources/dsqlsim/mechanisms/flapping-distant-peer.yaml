# The replica that confirms the other peer's commits pauses again and again. Only its first silence delays acknowledgements.
dsqlsim: 1
duration: 16s
topology: {architecture: dsql-multi-region, regions: [us-west-2, us-east-1], witness: us-east-2, shards: 1}
workload: [{name: orders, region: us-east-1, arrivals: 20/s, timeout: 2s, transactions: {writes: 1}}]
settings: {adjudicator.promise-interval: 50ms}
faults:
  - {at: 1s, for: 2s, every: 3s, count: 2, pause: {role: journal, region: us-west-2}}
