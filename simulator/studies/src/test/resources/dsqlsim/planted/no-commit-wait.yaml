dsqlsim: 1
name: no-commit-wait
duration: 200ms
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
    retry: {attempts: 3, base: 2ms, cap: 1s, jitter: full}
    schedule:
      - {at: 100ms, writes: [0]}
      - {at: 100ms, writes: [0]}
settings:
  faults.planted-bug: no-commit-wait
