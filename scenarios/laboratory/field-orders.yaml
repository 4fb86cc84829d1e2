dsqlsim: 1
name: field-orders
question: How long does an order of six to ten statements take on Aurora?
# The order transaction of a benchmark in Seoul, at a fifth of 1,600 requests a second.
duration: 10s
warmup: 1s
topology: {architecture: aurora-multi-az, regions: [ap-northeast-2]}
settings: {engine.isolation: repeatable-read, network.clients: 0.05ms}    # the reported round trip is 0.1 ms
tables:
  inventory: {key: [1..200000]}
  added: {}
workload:
  - name: shop
    arrivals: 320/s
    transactions:
      - name: order
        let: {n: "random(1, 3)"}
        steps:
          - read: none
          - {update: "inventory(random(1, 200000))", times: n}
          - {insert: added, times: n + 3}
