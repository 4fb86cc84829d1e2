dsqlsim: 1
name: crossbar-still
question: The crossbar of the zone from which two shards are led stands still; can rows of several shards be written?
duration: 10s
seed: 136799
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 4, partitions: 2}
workload:
  - name: w1
    arrivals: 50/s
    transactions: [{name: t1, reads: 0, writes: 3, statements: 1, shards: 3}]
    keys: {space: 102}
    retry: {attempts: 4, base: 7ms, cap: 1s, jitter: full}
faults:
  - {id: still, at: 1500ms, for: 7s, pause: {role: crossbar, zone: us-east-1a}}
