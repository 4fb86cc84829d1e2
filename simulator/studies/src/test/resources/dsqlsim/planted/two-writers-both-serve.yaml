dsqlsim: 1
name: two-writers-both-serve
duration: 4s
seed: 1
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 2
  partitions: 1
workload:
  - name: w1
    region: us-east-1
    keys: {space: 4}
    retry: none
    schedule:
      - {at: 3200ms, writes: [0, 1]}
  - name: w2
    region: us-east-2
    keys: {space: 4}
    retry: none
    schedule:
      - {at: 3200ms, writes: [0, 1]}
faults:
  - {id: f1, at: 100ms, for: 3500ms, partition: {between: [us-east-1, us-east-2]}}
settings:
  membership.detect: 1s
  faults.planted-bug: two-writers
