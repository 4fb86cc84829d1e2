# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: clock-sync-loss
question: Clocks in one zone lose synchronization for 40 seconds. How much latency do the growing error bounds add?
duration: 80s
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
  - id: no-sync
    at: 20s
    for: 40s
    clock: {zone: us-east-1a, lose-sync: true}

expect:
  - rpo == 0s
  - availability >= 99%
  - safety(clock-bound) == ok
  - violations == 0
