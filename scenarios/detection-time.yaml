# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: detection-time
question: How does the RTO of a region outage depend on the failure detection time?
duration: 45s
warmup: 5s

topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 2
  partitions: 2

workload:
  - name: virginia
    region: us-east-1
    arrivals: 60/s
    transactions:
      - {name: order, weight: 8, reads: 2, writes: 2, statements: 3}
      - {name: lookup, weight: 2, reads: 4}
    keys: {space: 20000}
    retry: {attempts: 12, base: 50ms, cap: 2s, jitter: full}
    timeout: 2s
    connections: {pool: 100}

faults:
  - id: ohio-dark
    at: 15s
    region-outage: us-east-2

expect:
  - rpo == 0s
  - lost == 0
  - rto(us-east-1, write) < 10s
  - violations == 0

sweep:                                  # dsqlsim sweep detection-time
  vary: {membership.detect: [1500ms, 3s, 6s, 12s]}
  repeat: 5
