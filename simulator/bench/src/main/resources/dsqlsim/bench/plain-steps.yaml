dsqlsim: 1
name: plain-steps
question: What does the transaction of plain cost when it is written as steps?
duration: 5m
warmup: 5s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 1, partitions: 1}
tables:
  item: {key: [1..1000000]}
workload:
  - name: virginia
    region: us-east-1
    arrivals: 1500/s
    transactions:
      - steps:
          - read: item(random(1, 1000000)), item(random(1, 1000000)), item(random(1, 1000000))
            update: item(random(1, 1000000))
    connections: {pool: 1000}
  - name: ohio
    region: us-east-2
    arrivals: 1500/s
    transactions:
      - steps:
          - read: item(random(1, 1000000)), item(random(1, 1000000)), item(random(1, 1000000))
            update: item(random(1, 1000000))
    connections: {pool: 1000}
