dsqlsim: 1
name: plain
question: How fast are single-statement transactions that write one row and seldom conflict?
duration: 5m
warmup: 5s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 1, partitions: 1}
workload:
  - name: virginia
    region: us-east-1
    arrivals: 1500/s
    transactions: {reads: 3, writes: 1}
    keys: {space: 1000000}
    connections: {pool: 1000}
  - name: ohio
    region: us-east-2
    arrivals: 1500/s
    transactions: {reads: 3, writes: 1}
    keys: {space: 1000000}
    connections: {pool: 1000}
