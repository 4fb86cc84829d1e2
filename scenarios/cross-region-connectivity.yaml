# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: cross-region-connectivity
question: DSQL in Virginia is partitioned from both other regions for 30 seconds. Which side stays available? The FIS scenario of this name cuts only the application's traffic; see hub-region-isolation.
duration: 150s
warmup: 10s

topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 4
  partitions: 4

workload:
  - name: virginia
    region: us-east-1
    arrivals: 100/s
    transactions: &mix
      - {name: order, weight: 8, reads: 2, writes: 2, statements: 3}
      - {name: lookup, weight: 2, reads: 4}
    keys: &rows {space: 100000}
    retry: &patience {attempts: 8, base: 50ms, cap: 4s, jitter: full}
    timeout: 2s
    connections: {pool: 200}
  - name: ohio
    region: us-east-2
    arrivals: 100/s
    transactions: *mix
    keys: *rows
    retry: *patience
    timeout: 2s
    connections: {pool: 200}

faults:
  - id: virginia-cut-off
    at: 25s
    for: 30s
    partition: {between: [[us-east-1], [us-east-2, us-west-2]]}

expect:
  - rpo == 0s
  - lost == 0
  - rto(us-east-2, write) < 15s
  - availability(us-east-2) >= 75%
  - availability(us-east-1) <= 60%     # its clients have no failover endpoint
  - violations == 0
