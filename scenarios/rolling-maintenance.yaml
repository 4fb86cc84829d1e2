# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: rolling-maintenance
question: Every adjudicator and journal replica restarts, one at a time. Are clients affected?
duration: 120s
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
  - id: adjudicators
    at: 20s
    rolling-restart: {role: adjudicator, down: 2s, gap: 4s}
  - id: journals
    at: 65s
    rolling-restart: {role: journal, down: 2s, gap: 4s}

expect:
  - rpo == 0s
  - lost == 0
  - rto(us-east-1, read) < 1s
  - rto(us-east-1, write) < 1s
  - availability >= 99%
  - violations == 0
