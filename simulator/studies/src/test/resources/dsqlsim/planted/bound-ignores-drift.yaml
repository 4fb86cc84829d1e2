dsqlsim: 1
name: bound-ignores-drift
duration: 100ms
seed: 2
topology:
  architecture: dsql-single-region
  regions: [us-east-1]
  shards: 1
  partitions: 1
workload:
  - name: w1
    region: us-east-1
    keys: {space: 1}
    retry: none
    schedule:
      - {at: 95ms, writes: [0]}
settings:
  clock.bound: 7us
  clock.drift: 10ppm
  faults.planted-bug: bound-ignores-drift
