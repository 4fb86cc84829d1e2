# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: witness-loss
question: The witness region fails for 40 seconds. Are clients affected?
duration: 90s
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
  - id: witness-dark
    at: 25s
    for: 40s
    region-outage: us-west-2

objectives:
  region: {rto: 5s, rpo: 0s}

expect:
  - rpo == 0s
  - rto < 5s
  - availability >= 99%
  - latency.commit.p99 < 100ms during witness-dark
  - violations == 0
