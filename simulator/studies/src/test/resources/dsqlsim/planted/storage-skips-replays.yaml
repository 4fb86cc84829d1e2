dsqlsim: 1
name: storage-skips-replays
duration: 8s
seed: 1
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 2
  partitions: 1
workload:
  - name: w2
    region: us-east-1
    keys: {space: 1}
    retry: none
    schedule:
      - {at: 60ms, writes: [0], blind: true}
      - {at: 2s, reads: [0]}
faults:
  - {id: f2, at: 60ms, for: 200ms, crash: {role: storage}}
settings:
  adjudicator.promise-interval: 50ms
  faults.planted-bug: storage-skips-replays
