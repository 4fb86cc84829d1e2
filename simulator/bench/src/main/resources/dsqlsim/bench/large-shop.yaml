dsqlsim: 1
name: shop
question: Does the shop meet RTO 60 s and RPO 0 under zone loss, region partition and region loss?
duration: 260s
warmup: 5s
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 4
  partitions: 4
tables:
  customer: {key: [1..500000]}
  product: {key: [1..20000]}
  stock: {key: [1..20000]}
  orders: {}
  promotion: {key: [1..1]}     # the hot row: a counter of redeemed vouchers
workload:
  - name: virginia
    region: us-east-1
    arrivals: 500/s
    client: [dsql-jdbc, hikaricp]
    connections: {pool: 60}
    timeout: 2s
    routing: {home: us-east-1, failover: [us-east-2]}
    transactions: &mix
      - name: browse
        weight: 70
        steps:
          - read: product(random_zipfian(1, 20000, 1.1))
            batch: 5
      - name: checkout
        weight: 20
        let:
          c: random(1, 500000)
        steps:
          - read: customer(c)
          - update: stock(random(1, 20000))
            times: random(1, 3)
          - insert: orders
            references: customer(c)
      - name: redeem
        weight: 2
        steps:
          - update: promotion(1)
          - insert: orders
      - name: profile
        weight: 8
        steps:
          - update: customer(random(1, 500000))
  - name: ohio
    region: us-east-2
    arrivals: 300/s
    client: [dsql-jdbc, hikaricp]
    connections: {pool: 60}
    timeout: 2s
    routing: {home: us-east-2, failover: [us-east-1]}
    transactions: *mix
settings:
  cost.row-size: 400B
objectives:
  zone: {rto: 60s, rpo: 0s}
  region: {rto: 60s, rpo: 0s}
