dsqlsim: 1
name: epoch-granted-twice
duration: 6900ms
seed: 5
topology:
  architecture: dsql-single-region
  regions: [us-east-1]
  shards: 1
  partitions: 1
workload:
  - name: w1
    region: us-east-1
    keys: {space: 2}
    retry: none
    schedule:
      - {at: 5s, writes: [0]}
      - {at: 5300ms, writes: [1]}
faults:
  - {id: f2, at: 1900ms, for: 10ms, impair: {isolate: [{role: adjudicator-leader, shard: 0}], delay: 50ms}}
settings:
  faults.planted-bug: epoch-granted-twice
