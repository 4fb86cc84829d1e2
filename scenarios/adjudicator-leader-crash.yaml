# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: adjudicator-leader-crash
question: The leader of one shard crashes. Is the impact limited to a stall of some tens of milliseconds?
duration: 60s
warmup: 10s

topology:
  architecture: dsql-single-region
  regions: [us-east-1]
  shards: 2
  partitions: 2

workload:
  - name: orders
    region: us-east-1
    arrivals: 300/s
    transactions:
      - {name: order, weight: 8, reads: 2, writes: 2, statements: 3}
      - {name: lookup, weight: 2, reads: 4}
    keys: {space: 100000}
    retry: {attempts: 6, base: 20ms, cap: 2s, jitter: full}
    timeout: 2s

faults:
  - id: leader-gone
    at: 20s
    for: 10s
    crash: {role: adjudicator-leader, shard: 0}

expect:
  - rpo == 0s
  - lost == 0
  - rto(us-east-1, read) < 2s
  - rto(us-east-1, write) < 2s
  - failover-gap < 1s
  - availability >= 99.9%
  - unknown < 25
  - violations == 0
