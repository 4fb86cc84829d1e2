dsqlsim: 1
name: cold-rows
question: What is the simulation cost of 100 million rows that are seldom written twice?
duration: 5m
warmup: 5s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 1, partitions: 1}
workload:
  - name: virginia
    region: us-east-1
    arrivals: 500/s
    transactions: {reads: 3, writes: 1}
    keys: {space: 50000000}
    connections: {pool: 1000}
  - name: ohio
    region: us-east-2
    arrivals: 500/s
    transactions: {reads: 3, writes: 1}
    keys: {space: 50000000}
    connections: {pool: 1000}
