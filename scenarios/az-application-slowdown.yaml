# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: az-application-slowdown
question: All processing of DSQL in one zone becomes ten times slower. How much does client latency increase? The FIS scenario of this name does not slow DSQL. It delays the application's traffic within a zone by 200 ms.
duration: 70s
warmup: 10s

topology:
  architecture: dsql-single-region
  regions: [us-east-1]
  shards: 2
  partitions: 2

workload:
  - name: orders
    region: us-east-1
    arrivals: 200/s
    transactions:
      - {name: order, weight: 8, reads: 2, writes: 2, statements: 3}
      - {name: lookup, weight: 2, reads: 4}
    keys: {space: 100000}
    retry: {attempts: 6, base: 20ms, cap: 2s, jitter: full}
    timeout: 2s

faults:
  - id: slow-zone
    at: 25s
    for: 20s
    slow: {zone: us-east-1a, factor: x10}

expect:
  - rpo == 0s
  - availability >= 99%
  - latency.transaction.p99 < 2s during slow-zone
  - violations == 0
