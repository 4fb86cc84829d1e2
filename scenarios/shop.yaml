# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
# dsqlsim assess shop --html shop.html
dsqlsim: 1
name: shop
question: Does this shop meet its objectives in every standard failure?
duration: 30s
warmup: 5s

topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2

tables:
  product: {key: [1..20000]}
  stock: {key: [1..20000]}
  orders: {}
  promotion: {key: [1..1]}  # one row that counts the redeemed vouchers

workload:
  - name: web
    region: us-east-1
    arrivals: 40/s
    timeout: 2s
    retry: {attempts: 4, base: 100ms, cap: 1s}
    application: {standby: us-east-2, switch: accelerator}  # a full second copy, behind Global Accelerator
    routing: {failover: [us-east-2]}  # the application can also use Ohio's endpoint
    transactions:
      - name: browse
        weight: 60
        steps:
          - read: product(random_zipfian(1, 20000, 1.1))
      - name: checkout
        weight: 20
        steps:
          - update: stock(random(1, 20000))
          - insert: orders
      - name: redeem
        weight: 20
        steps:
          - update: promotion(1)
          - insert: orders

settings:
  application.health-check: uniform(7s, 12s)  # the load balancer checks every 5 s
  application.keep-alive: 60s  # the load balancer closes users' connections after this time

objectives:
  infrastructure: {rto: 60s, rpo: 0s}
  zone: {rto: 60s, rpo: 0s}
  region: {rto: 2m, rpo: 0s}

expect:
  - availability > 99%  # the hot row does no harm in normal operation
  - violations == 0
