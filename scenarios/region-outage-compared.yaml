# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: region-outage-compared
question: Virginia, the primary region of every architecture, fails for five minutes. What are the RPO and the RTO of each?
duration: 7m
warmup: 10s

topology:
  architecture: dsql-multi-region       # `compare` substitutes the other architectures
  regions: [us-east-1, us-east-2]
  witness: us-west-2

workload:
  - name: virginia
    region: us-east-1
    arrivals: 30/s
    transactions: &mix
      - {name: order, weight: 8, reads: 2, writes: 2, statements: 3}
      - {name: lookup, weight: 2, reads: 4}
    keys: &rows {space: 20000}
    retry: &patience {attempts: 8, base: 50ms, cap: 4s, jitter: full}
    timeout: 2s
    connections: {pool: 100}
    routing: {home: us-east-1, failover: [us-east-2]}
  - name: ohio
    region: us-east-2
    arrivals: 30/s
    transactions: *mix
    keys: *rows
    retry: *patience
    timeout: 2s
    connections: {pool: 100}
    routing: {home: us-east-2, failover: [us-east-1]}

faults:
  - id: virginia-dark
    at: 40s
    for: 5m
    region-outage: us-east-1
  - id: fail-over                       # applies only to Aurora Global Database
    at: 40s
    failover: {to: us-east-2, decision-time: 90s}

objectives:
  region: {rto: 45s, rpo: 0s}

expect:
  - rpo == 0s during virginia-dark
  - lost == 0
  - rto(us-east-1, write) < 15s during virginia-dark
  - rto(us-east-2, write) < 15s during virginia-dark
  - violations == 0
