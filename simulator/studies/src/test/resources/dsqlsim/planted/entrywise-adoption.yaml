dsqlsim: 1
name: entrywise-adoption
duration: 2s
seed: 1
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 1
  partitions: 1
workload:
  - name: w1
    region: us-east-2
    keys: {space: 2}
    retry: none
    schedule:
      - {at: 100ms, writes: [0]}
      - {at: 100ms, writes: [1]}
faults:
  - {id: f1, at: 110ms, for: 1s, partition: {isolate: [us-east-1]}}
settings:
  membership.heartbeat: 100ms
  membership.detect: 500ms
  faults.planted-bug: entrywise-adoption
