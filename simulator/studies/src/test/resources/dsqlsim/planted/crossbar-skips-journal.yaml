dsqlsim: 1
name: crossbar-skips-journal
duration: 500ms
seed: 1
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 2
  partitions: 1
workload:
  - name: w2
    region: us-east-1
    keys: {space: 2}
    retry: none
    schedule:
      - {at: 40ms, writes: [1]}
      - {at: 100ms, reads: [1]}
settings:
  faults.planted-bug: crossbar-skips-journal
