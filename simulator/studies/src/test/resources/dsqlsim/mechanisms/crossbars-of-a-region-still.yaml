dsqlsim: 1
name: crossbars-of-a-region-still
question: All crossbars of a region stand still; can users of the other region write rows of several shards?
duration: 17s
seed: 3
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 4, partitions: 2}
workload:
  - name: east
    region: us-east-1
    arrivals: 20/s
    transactions: [{name: t1, reads: 0, writes: 3, statements: 1, shards: 3}]
    keys: {space: 100}
    retry: {attempts: 4, base: 7ms, cap: 1s, jitter: full}
  - name: ohio
    region: us-east-2
    arrivals: 20/s
    transactions: [{name: t1, reads: 0, writes: 3, statements: 1, shards: 3}]
    keys: {space: 100}
    retry: {attempts: 4, base: 7ms, cap: 1s, jitter: full}
faults:
  - {id: still, at: 2s, for: 15s, pause: {role: crossbar, region: us-east-1}}
