# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: aurora-zone-outage
question: The zone of the Aurora writer loses power. When do writes resume, and is any data lost?
duration: 2m
warmup: 10s

topology:
  architecture: aurora-multi-az
  regions: [us-east-1]

workload:
  - name: orders
    region: us-east-1
    arrivals: 150/s
    transactions:
      - {name: order, weight: 8, reads: 2, writes: 2, statements: 3}
      - {name: lookup, weight: 2, reads: 4}
    keys: {space: 100000}
    retry: {attempts: 8, base: 50ms, cap: 4s, jitter: full}
    timeout: 2s
    connections: {pool: 200}
  - name: reports
    region: us-east-1
    arrivals: 20/s
    transactions: {name: report, reads: 10}
    keys: {space: 100000}
    retry: {attempts: 8, base: 50ms, cap: 4s, jitter: full}
    timeout: 2s
    routing: {home: us-east-1, reads: reader}      # reads may be stale, but continue during the failover

faults:
  - id: zone-dark
    at: 30s
    for: 50s
    zone-outage: us-east-1a

settings:
  aurora.readers: 2
  aurora.driver: dns             # with `wrapper`, a topology-aware driver reconnects in about 6 s

objectives:
  zone: {rto: 60s, rpo: 0s}

expect:
  - lost == 0
  - rto(us-east-1, write) > 10s
  - rto(us-east-1, write) < 60s
  - availability(reports) >= 99%
  - violations == 0
