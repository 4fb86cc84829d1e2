# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: transfers-deadlock
question: Transfers between a few accounts lock rows in arbitrary order. How often do they deadlock?
duration: 60s
warmup: 10s

topology:
  architecture: aurora-multi-az
  regions: [us-east-1]

workload:
  - name: transfers
    region: us-east-1
    clients: {count: 24, think: 100ms}
    transactions: {name: transfer, writes: 2, statements: 2}
    keys: {space: 20}
    retry: {attempts: 10, base: 10ms, cap: 1s, jitter: full}

expect:
  - abort-rate > 0%
  - abort-rate < 5%
  - gave-up == 0
  - lock-wait.max >= 1s          # deadlock detection starts after deadlock_timeout
  - violations == 0
