# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: serverless-secondary
question: An idle serverless secondary is promoted under a production load. How long does it need to grow from its minimum?
duration: 5m
warmup: 5s

topology:
  architecture: aurora-global
  regions: [us-east-1, us-east-2]

settings:
  aurora.acu-range: 0.5..64             # with --set aurora.acu-range=40..64, the secondary has the size of the primary
  engine.statement-time: 25ms           # expensive queries: the load keeps 5 processors busy, or 20 ACU
  aurora-global.failover-time: 20s

workload:
  - name: orders
    region: us-east-2
    arrivals: 100/s
    transactions: {reads: 1, writes: 1, statements: 2}
    keys: {space: 1000000}
    deadline: 5s
    connections: {pool: 50, wait: 1s}

faults:
  - {id: virginia-down, at: 20s, region-outage: us-east-1}
  - {id: fail-over, at: 20s, failover: {to: us-east-2, decision-time: 0s}}

expect:
  - rto(us-east-2, write) < 3m
  - violations == 0
