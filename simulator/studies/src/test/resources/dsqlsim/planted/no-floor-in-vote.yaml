dsqlsim: 1
name: no-floor-in-vote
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
      - {at: 70ms, writes: [0, 1]}
      - {at: 200ms, reads: [1]}
settings:
  faults.planted-bug: no-floor-in-vote
