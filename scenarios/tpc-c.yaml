# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
# The five transactions of TPC-C on two warehouses, without remote warehouses, rollbacks or think times.
# Rows have no values, so orders are new rows and `backlog` stands for the oldest undelivered order of each district.
# A Zipf distribution stands in for TPC-C's NURand. This is not a TPC benchmark result.
dsqlsim: 1
name: tpc-c
question: In a TPC-C-like order system, which transaction aborts, on which row, and because of which other?
duration: 20s
warmup: 2s

topology:
  architecture: dsql-single-region
  regions: [us-east-1]

tables:
  warehouse: {key: [1..2]}
  district: {key: [1..2, 1..10]}
  customer: {key: [1..2, 1..10, 1..3000]}
  item: {key: [1..100000]}
  stock: {key: [1..2, 1..100000]}
  backlog: {key: [1..2, 1..10]}
  orders: {}
  order_line: {}
  history: {}

workload:
  - name: shop
    arrivals: 60/s
    retry: {attempts: 5, base: 20ms, cap: 1s, jitter: full}
    transactions:
      - name: new-order
        weight: 45
        let:
          w: random(1, 2)
          d: random(1, 10)
          c: random_zipfian(1, 3000, 0.5)
          lines: random(5, 15)
        steps:
          - read: warehouse(w), customer(w, d, c)
          - update: district(w, d)
          - insert: orders
            references: customer(w, d, c)
          - read: item(random_zipfian(1, 100000, 0.5))
            update: stock(w, random_zipfian(1, 100000, 0.5))
            insert: order_line
            times: lines
      - name: payment
        weight: 43
        let:
          w: random(1, 2)
          d: random(1, 10)
          c: random_zipfian(1, 3000, 0.5)
        steps:
          - update: warehouse(w)      # year-to-date total
          - update: district(w, d)    # year-to-date total
          - update: customer(w, d, c)
          - insert: history
            references: customer(w, d, c), district(w, d)
      - name: order-status
        weight: 4
        steps:
          - read: customer(random(1, 2), random(1, 10), random_zipfian(1, 3000, 0.5))
          - read: none                # the customer's last order, and its lines
            times: 2
      - name: delivery
        weight: 4
        let:
          w: random(1, 2)
        steps:
          - delete: backlog(w, 1..10)
          - update: customer(w, random(1, 10), random(1, 3000))
            times: 10
      - name: stock-level
        weight: 4
        let:
          w: random(1, 2)
          first: random(1, 99900)
        steps:
          - read: district(w, random(1, 10))
          - read: stock(w, first..first + 99)

expect:
  - abort-rate(shop/order-status) == 0%
  - abort-rate(shop/payment) < 40%
  - aborts-on(item) == 0
  - violations == 0
