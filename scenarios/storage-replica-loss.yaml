# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: storage-replica-loss
question: One storage replica is lost. Do reads fail, or do other replicas serve them until it is replaced?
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
  - id: replica-lost
    at: 20s
    disk: {role: storage, zone: us-east-1a, pick: 0, lose: true}

expect:
  - rpo == 0s
  - rto(us-east-1, read) < 2s
  - availability >= 99.9%
  - violations == 0
