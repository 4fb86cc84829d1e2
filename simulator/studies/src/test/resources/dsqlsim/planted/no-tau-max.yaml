dsqlsim: 1
name: no-tau-max
duration: 500ms
seed: 5
topology:
  architecture: dsql-single-region
  regions: [us-east-1]
  shards: 3
  partitions: 1
workload:
  - name: w1
    region: us-east-1
    keys: {space: 6}
    retry: none
    schedule:
      - {at: 100ms, reads: [2, 5], writes: [1], for-update: 2}
      - {at: 100ms, writes: [2]}
settings:
  adjudicator.promise-timeout: 15ms
  adjudicator.vote-time: 'exponential(5ms)'
  faults.planted-bug: no-tau-max
