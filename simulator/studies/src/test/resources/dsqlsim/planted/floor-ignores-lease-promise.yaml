dsqlsim: 1
name: floor-ignores-lease-promise
duration: 400ms
seed: 2
topology:
  architecture: dsql-single-region
  regions: [us-east-1]
  shards: 1
  partitions: 1
workload:
  - name: w2
    region: us-east-1
    keys: {space: 2}
    retry: none
    schedule:
      - {at: 70ms, writes: [0]}
      - {at: 200ms, writes: [1]}
faults:
  - {id: f1, at: 76ms, for: 50ms, pause: {role: adjudicator-leader, shard: 0}}
settings:
  adjudicator.promise-interval: 10ms
  adjudicator.lease: 500ms
  adjudicator.election-time: 50ms
  faults.planted-bug: floor-ignores-lease
