# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: distance-optimism-better
question: Clients in two regions run transactions with many statements over many rows. How much latency does a remote single writer add?
duration: 40s
warmup: 10s

topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 2
  partitions: 2

workload:
  - name: virginia
    region: us-east-1
    arrivals: 50/s
    transactions: &mix
      - {name: order, reads: 6, writes: 4, statements: 10}
    keys: &rows {space: 100000}
    retry: &patience {attempts: 5, base: 10ms, cap: 1s, jitter: full}
  - name: ohio
    region: us-east-2
    arrivals: 50/s
    transactions: *mix
    keys: *rows
    retry: *patience

expect:
  - latency.transaction.p50(virginia) < 80ms
  - latency.transaction.p50(ohio) < 80ms
  - abort-rate < 1%
  - violations == 0
