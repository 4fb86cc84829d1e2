# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: write-forwarding
question: Ohio reads from its local replica and forwards writes to Virginia. What is the added latency, and does a client read its own writes?
duration: 60s
warmup: 10s

topology:
  architecture: aurora-global
  regions: [us-east-1, us-east-2]

workload:
  - name: virginia
    region: us-east-1
    arrivals: 50/s
    transactions: {name: order, writes: 2, statements: 2}
    keys: {space: 100000}
    retry: {attempts: 5, base: 10ms, cap: 1s, jitter: full}
  - name: ohio-orders
    region: us-east-2
    arrivals: 50/s
    transactions: {name: order, writes: 2, statements: 2}
    keys: {space: 100000}
    retry: {attempts: 5, base: 10ms, cap: 1s, jitter: full}
  - name: ohio-session                 # one client that reads after each write
    region: us-east-2
    clients: {count: 1, think: 20ms}
    transactions:
      - {name: change, weight: 1, writes: 1}
      - {name: look, weight: 1, reads: 1}
    keys: {table: own, space: 1}
    connections: {pool: 1}

settings:
  aurora-global.write-forwarding: session     # eventual, session or global

expect:
  - latency.transaction.p50(virginia) < 10ms
  - latency.transaction.p50(ohio-orders) > 34ms     # two statements and COMMIT, each with an 11.5 ms round trip to Virginia
  - latency.transaction.p50(ohio-orders) < 50ms
  - latency.read.p99(ohio-session) > 50ms           # the read waits for the client's write to replicate
  - abort-rate < 1%
  - violations == 0
