dsqlsim: 1
name: retry-applied-twice
duration: 300ms
seed: 8
topology:
  architecture: dsql-single-region
  regions: [us-east-1]
  shards: 2
  partitions: 1
workload:
  - name: w1
    region: us-east-1
    keys: {space: 3}
    retry: none
    schedule:
      - {at: 20ms, number: 44, reads: [0, 1], writes: [2], for-update: 2}
faults:
  - {id: f1, at: 40ms, for: 10ms, impair: {isolate: [us-east-1a], delay: 50ms}}
settings:
  adjudicator.vote-time: 'exponential(5ms)'
  faults.planted-bug: retry-applied-twice
