dsqlsim: 1
name: no-fencing
duration: 500ms
seed: 1
topology:
  architecture: dsql-single-region
  regions: [us-east-1]
  shards: 2
  partitions: 1
workload:
  - name: w2
    region: us-east-1
    keys: {space: 2}
    retry: none
    schedule:
      - {at: 200ms, writes: [1]}
faults:
  - {id: f2, at: 99ms, for: 10ms, impair: {isolate: [{role: adjudicator-leader, shard: 1}], delay: 50ms}}
settings:
  adjudicator.election-time: 150ms
  faults.planted-bug: no-fencing
