# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: global-database-switchover
question: A planned switchover moves the primary from Virginia to Ohio. How long do writes pause, and is any data lost?
duration: 150s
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
  - id: switch-over
    at: 40s
    switchover: {to: us-east-2}

objectives:
  region: {rto: 60s, rpo: 0s}

expect:
  - lost == 0
  - rpo == 0s
  - rto(us-east-1, write) > 15s
  - rto(us-east-1, write) < 60s
  - rto(us-east-2, write) < 60s
  - violations == 0
