dsqlsim: 1
name: many-shards
question: What is the simulation cost of 64 shards compared with 4?
duration: 5m
warmup: 5s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 64, partitions: 4}
workload:
  - name: virginia
    region: us-east-1
    arrivals: 500/s
    transactions: {statements: 4, reads: 4, writes: 3}
    keys: {space: 1000000, distribution: zipf, skew: 0.9}
    retry: {attempts: 5, base: 10ms, cap: 1s, jitter: full}
    timeout: 2s
  - name: ohio
    region: us-east-2
    arrivals: 500/s
    transactions: {statements: 4, reads: 4, writes: 3}
    keys: {space: 1000000, distribution: zipf, skew: 0.9}
    retry: {attempts: 5, base: 10ms, cap: 1s, jitter: full}
    timeout: 2s
