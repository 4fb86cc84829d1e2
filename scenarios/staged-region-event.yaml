# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
# One hour of the event is ten simulated seconds. Incident report: https://aws.amazon.com/message/101925/
dsqlsim: 1
name: staged-region-event
question: Region us-east-1 fails in stages, starting with DNS, as on 19 and 20 October 2025. Which clients see downtime, and for how long?
duration: 190s
repeat: 1   # twenty runs exceed the default measure.confirm-budget
warmup: 10s

topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 4
  partitions: 4

workload:
  - name: virginia                # can fail over to Ohio
    region: us-east-1
    arrivals: 100/s
    transactions: &mix
      - {name: order, weight: 8, reads: 2, writes: 2, statements: 3}
      - {name: lookup, weight: 2, reads: 4}
    keys: &rows {space: 100000}
    retry: &patience {attempts: 8, base: 50ms, cap: 4s, jitter: full}
    timeout: 2s
    connections: &pool {pool: 200, max-age: 5s}
    routing: {home: us-east-1, failover: [us-east-2]}
  - name: virginia-only           # cannot fail over
    region: us-east-1
    arrivals: 50/s
    transactions: *mix
    keys: *rows
    retry: *patience
    timeout: 2s
    connections: *pool
  - name: ohio
    region: us-east-2
    arrivals: 100/s
    transactions: *mix
    keys: *rows
    retry: *patience
    timeout: 2s
    connections: *pool
    routing: {home: us-east-2, failover: [us-east-1]}

faults:
  - id: no-address               # 23:48 to 02:40
    at: 20s
    for: 28.7s
    dns: {what: empty, target: us-east-1}
  - id: no-new-hosts             # 02:25 to 10:37; failed hosts are not replaced
    at: 46.2s
    for: 82s
    crash: {role: query-processor, region: us-east-1, share: 30%}
  - id: connection-errors        # 05:30 to 14:09
    at: 77s
    for: 86.5s
    connection-failure: {target: us-east-1, share: 40%, mode: refuse}

expect:
  - rpo == 0s
  - lost == 0
  - availability(ohio) >= 99%
  - availability(virginia) >= 99%
  - availability(virginia-only) <= 30% during no-address
  - violations == 0
