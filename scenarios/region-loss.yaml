# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: region-loss
question: Ohio fails permanently. When do writes resume in Virginia, and at what commit latency?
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
    routing: {home: us-east-1, failover: [us-east-2]}
  - name: ohio
    region: us-east-2
    arrivals: 100/s
    transactions: *mix
    keys: *rows
    retry: *patience
    timeout: 2s
    connections: {pool: 200}
    routing: {home: us-east-2, failover: [us-east-1]}

faults:
  - id: ohio-dark
    at: 25s
    region-outage: us-east-2

objectives:
  region: {rto: 45s, rpo: 0s}

expect:
  - rpo == 0s
  - lost == 0
  - rto(us-east-1, write) < 15s
  - rto(us-east-1, read) < 15s
  - latency.commit.p99 < 80ms during before
  - violations == 0
