dsqlsim: 1
name: two-writers
duration: 500ms
seed: 1
topology:
  architecture: dsql-single-region
  regions: [us-east-1]
  shards: 1
  partitions: 1
workload:
  - name: w2
    region: us-east-1
    keys: {space: 1}
    retry: none
    schedule:
      - {at: 200ms, writes: [0]}
faults:
  - {id: f4, at: 99ms, for: 10ms, impair: {isolate: [{role: adjudicator-leader, shard: 0}], delay: 50ms}}
settings:
  adjudicator.election-time: 150ms
  faults.planted-bug: two-writers
