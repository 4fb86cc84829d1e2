dsqlsim: 1
name: volatile-grants
duration: 500ms
seed: 9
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
      - {at: 100ms, writes: [1]}
faults:
  - {id: f1, at: 62ms, for: 50ms, pause: {role: adjudicator-leader, shard: 1}}
  - {id: f2, at: 144ms, for: 9ms, crash: {role: journal, shard: 1}}
settings:
  adjudicator.election-timeout: 30ms..400ms
  adjudicator.election-time: 50ms
  faults.planted-bug: volatile-grants
