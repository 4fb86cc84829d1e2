# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: global-database-failover
question: Virginia fails, and after two minutes an operator starts a failover to Ohio. What are the RPO and the RTO?
duration: 6m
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
  - id: virginia-dark
    at: 30s
    for: 5m
    region-outage: us-east-1
  - id: fail-over
    at: 30s
    failover: {to: us-east-2, decision-time: 2m}      # failover is manual

objectives:
  region: {rto: 5m, rpo: 3s}

expect:
  - lost > 0
  - rpo > 0s
  - rpo < 3s                       # the replication lag at the time of the outage
  - rto(us-east-2, write) > 2m
  - rto(us-east-2, write) < 5m
  - safety(durability) == not-promised
  - violations == 0
