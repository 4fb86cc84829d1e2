dsqlsim: 1
name: no-floor-in-vote-falls
duration: 200ms
seed: 2
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 2
  partitions: 1
workload:
  - {name: w1, region: us-east-1, keys: {space: 3}, retry: none, schedule: [{at: 100ms, writes: [0, 1]}]}
  - name: w2
    region: us-east-2
    keys: {space: 3}
    retry: {attempts: 7, base: 56ms, cap: 1s, jitter: none}
    schedule:
      - {at: 20ms, writes: [2]}
      - {at: 20ms, writes: [2]}
settings:
  faults.planted-bug: no-floor-in-vote
