# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: global-database-split-brain
question: Virginia is partitioned from Ohio and keeps accepting writes while Ohio is promoted. What happens to those writes?
duration: 4m
warmup: 10s

topology:
  architecture: aurora-global
  regions: [us-east-1, us-east-2]

workload:
  - name: virginia
    region: us-east-1
    arrivals: 60/s
    transactions: &mix
      - {name: order, weight: 8, reads: 2, writes: 2, statements: 3}
      - {name: lookup, weight: 2, reads: 4}
    keys: &rows {space: 100000}
    retry: &patience {attempts: 8, base: 50ms, cap: 4s, jitter: full}
    timeout: 2s
    connections: &pool {pool: 200}
  - name: ohio
    region: us-east-2
    arrivals: 60/s
    transactions: *mix
    keys: *rows
    retry: *patience
    timeout: 2s
    connections: *pool

faults:
  - id: cut-off
    at: 30s
    for: 2m
    partition: {isolate: [us-east-1]}
  - id: fail-over
    at: 30s
    failover: {to: us-east-2, decision-time: 20s}

settings:
  aurora-global.failover-time: 30s
  aurora-global.rebuild-time: 30s

expect:
  - availability(us-east-1) >= 99%   # all requests succeed, some of them on the old primary
  - rpo > 60s
  - lost > 1000
  - violations == 0
