dsqlsim: 1
name: conflicts-of-neighbours
duration: 2s
seed: 1
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1, partitions: 1}
workload:
  - {name: w1, retry: none, keys: {space: 10}, schedule: [{at: 1s, writes: [0], work: 100ms}, {at: 1050ms, writes: [1]}]}
settings: {faults.planted-bug: conflicts-of-neighbours}
