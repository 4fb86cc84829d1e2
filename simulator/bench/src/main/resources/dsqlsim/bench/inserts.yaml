dsqlsim: 1
name: inserts
question: Does an hour of inserts run in bounded memory?
duration: 1h
warmup: 5s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 1, partitions: 1}
tables:
  customer: {key: [1..100000]}
  orders: {}
workload:
  - name: shop
    region: us-east-1
    arrivals: 1000/s
    transactions:
      - steps:
          - insert: orders
            references: customer(random(1, 100000))
    connections: {pool: 1000}
