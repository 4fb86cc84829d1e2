# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: journal-replica-slow
question: The disk of one of three journal replicas becomes 50 times slower. Does a quorum of two hide it?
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
  - id: slow-disk
    at: 20s
    for: 20s
    disk: {role: journal, zone: us-east-1c, slow: x50}

expect:
  - rpo == 0s
  - availability >= 99%
  - latency.commit.p50 < 50ms during slow-disk
  - violations == 0
