# The control plane drains healthy nodes and zones at random, but never a majority of the zones.
dsqlsim: 1
duration: 6s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 2}
workload: [{name: orders, region: us-east-1, arrivals: 50/s, timeout: 1s, transactions: {reads: 1, writes: 2}}]
settings: {health.interval: 50ms, health.window: 1s, health.false-suspicions-until: 4s, membership.stable-time: 1s}
