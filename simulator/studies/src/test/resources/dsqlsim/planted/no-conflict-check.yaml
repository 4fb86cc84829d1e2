dsqlsim: 1
name: no-conflict-check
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
      - {at: 85ms, writes: [0]}
      - {at: 90ms, writes: [0]}
settings:
  faults.planted-bug: no-conflict-check
