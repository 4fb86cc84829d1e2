# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: witness-then-region
question: The witness region fails, and then Ohio fails too. Does the cluster stop serving without losing data?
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
  - id: witness-dark
    at: 20s
    for: 40s
    region-outage: us-west-2
  - id: ohio-cut-off
    at: 40s
    for: 30s
    partition: {isolate: [us-east-2]}

expect:
  - rpo == 0s
  - lost == 0
  - violations == 0
