dsqlsim: 1
name: partial-replay
duration: 500ms
seed: 12
topology:
  architecture: dsql-single-region
  regions: [us-east-1]
  shards: 3
  partitions: 1
workload:
  - name: w1
    region: us-east-1
    keys: {space: 3}
    retry: none
    schedule:
      - {at: 30ms, number: 77, writes: [2, 1]}
      - {at: 50ms, number: 79, writes: [2]}
faults:
  - {id: f2, at: 71ms, for: 10ms, impair: {isolate: [{role: adjudicator-leader, shard: 2}], delay: 50ms}}
settings:
  adjudicator.promise-interval: 20ms
  adjudicator.vote-time: 'exponential(5ms)'
  faults.planted-bug: partial-replay
