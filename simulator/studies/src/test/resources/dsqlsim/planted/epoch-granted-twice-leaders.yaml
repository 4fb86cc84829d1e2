dsqlsim: 1
name: epoch-granted-twice-leaders
duration: 5s
seed: 4
topology:
  architecture: dsql-single-region
  regions: [us-east-1]
  shards: 1
  partitions: 1
workload:
  - {name: w1, region: us-east-1, keys: {space: 1}, retry: none, schedule: [{at: 6s, writes: [0]}]}
faults:
  - id: f1
    at: 84ms
    for: 100ms
    every: 1338ms
    count: 4
    impair: {isolate: [{role: adjudicator-leader, shard: 0}], delay: 50ms}
settings:
  faults.planted-bug: epoch-granted-twice
