dsqlsim: 1
name: no-recheck
duration: 500ms
seed: 2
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
      - {at: 70ms, writes: [0]}
      - {at: 70ms, writes: [0, 2]}
settings:
  faults.planted-bug: no-recheck
