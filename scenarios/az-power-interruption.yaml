# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: az-power-interruption
question: One zone of a single-region cluster loses power for 30 seconds. Which clients are affected, and is any data lost?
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
  - id: zone-dark
    at: 25s
    for: 30s
    zone-outage: us-east-1a

objectives:
  zone: {rto: 10s, rpo: 0s}

expect:
  - rpo == 0s
  - lost == 0
  - rto(us-east-1, write) < 10s
  - availability >= 95%
  - violations == 0
