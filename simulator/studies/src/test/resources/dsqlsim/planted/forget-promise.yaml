dsqlsim: 1
name: forget-promise
duration: 300ms
seed: 4
topology:
  architecture: dsql-single-region
  regions: [us-east-1]
  shards: 3
  partitions: 1
workload:
  - name: w2
    region: us-east-1
    keys: {space: 3}
    retry: none
    schedule:
      - {at: 30ms, writes: [2]}
      - {at: 30ms, writes: [2, 0]}
settings:
  adjudicator.promise-interval: 10ms
  faults.planted-bug: forget-promise
