# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: contention-locks-better
question: Many clients update a few rows in long transactions. Does locking or optimistic concurrency control perform better?
duration: 40s
warmup: 10s

topology:
  architecture: aurora-multi-az
  regions: [us-east-1]

workload:
  - name: tickets
    region: us-east-1
    clients: {count: 48, think: 20ms}
    transactions: {name: book, reads: 1, writes: 1, statements: 2, work: 5ms}
    keys: {space: 12}
    retry: {attempts: 20, base: 5ms, cap: 500ms, jitter: full}

expect:
  - abort-rate == 0%
  - gave-up == 0
  - retry-amplification <= 1
  - throughput >= 600/s
  - lock-wait.p50 > 0s
  - violations == 0
