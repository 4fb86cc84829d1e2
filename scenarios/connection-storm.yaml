# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: connection-storm
question: 3,000 busy terminals lose their connections at once. How much downtime does the connection rate limit cause?
duration: 150s
repeat: 1   # twenty runs exceed the default measure.confirm-budget
warmup: 25s

topology:
  architecture: dsql-single-region
  regions: [us-east-1]
  shards: 2
  partitions: 2

workload:
  - name: terminals
    region: us-east-1
    clients: {count: 3000, think: exponential(1s)}
    transactions: {reads: 2, writes: 1, work: 4s + exponential(1s)}   # the work time is a customer paying
    keys: {space: 100000}
    deadline: 20s
    retry: {attempts: 10, base: 100ms, cap: 5s, jitter: full}
    connections: {pool: 3000, connect-timeout: 30s}

settings:
  router.connect-recovery: 30s   # one real cluster refused connections for this long after a storm

faults:
  - id: all-dropped
    at: 30s
    for: 100ms
    connection-failure: {share: 100%, mode: drop}

expect:
  - rpo == 0s
  - rto(us-east-1, write) > 3s        # a burst of 1,000 connections, then 100 per second
  - rto(us-east-1, write) < 90s       # the storm can pause and resume, so a second recovery can follow
  - violations == 0
