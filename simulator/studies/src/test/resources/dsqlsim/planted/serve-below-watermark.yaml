dsqlsim: 1
name: serve-below-watermark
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
    keys: {space: 1}
    retry: none
    schedule:
      - {at: 5ms, writes: [0]}
      - {at: 20ms, reads: [0]}
settings:
  adjudicator.promise-interval: 10ms
  faults.planted-bug: serve-below-watermark
