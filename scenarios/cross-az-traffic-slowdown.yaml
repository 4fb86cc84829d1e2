# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: cross-az-traffic-slowdown
question: DSQL's traffic between one zone and the others is delayed by 20 ms and loses packets. What happens to commit latency? The FIS scenario of this name impairs the application's traffic, not DSQL's, with 15 % loss instead of 0.1 %.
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
  - id: slow-links
    at: 25s
    for: 20s
    impair: {isolate: [us-east-1a], delay: 20ms, jitter: exponential(2ms), loss: 0.1%}

expect:
  - rpo == 0s
  - availability >= 95%
  - violations == 0
