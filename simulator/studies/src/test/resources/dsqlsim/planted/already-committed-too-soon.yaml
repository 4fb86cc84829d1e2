dsqlsim: 1
name: already-committed-too-soon
duration: 300ms
seed: 6
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 2
  partitions: 1
workload:
  - name: w1
    region: us-east-1
    keys: {space: 2}
    retry: none
    schedule:
      - {at: 20ms, writes: [1, 0]}
      - {at: 50ms, writes: [0]}
settings:
  query-processor.commit-timeout: 20ms
  faults.planted-bug: already-committed-too-soon
