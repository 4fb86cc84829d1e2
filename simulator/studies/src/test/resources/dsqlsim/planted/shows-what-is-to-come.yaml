dsqlsim: 1
name: shows-what-is-to-come
duration: 100ms
seed: 1
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 1
  partitions: 1
workload:
  - name: w1
    region: us-east-2
    keys: {space: 1}
    retry: none
    schedule:
      - {at: 10ms, writes: [0]}
      - {at: 40ms, writes: [0]}
settings:
  clock.bound: 2ms
  faults.planted-bug: shows-what-is-to-come
