# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: production-outage
question: Virginia is down for two hours, at 10,000 transactions per second. How many of them fail?
duration: 130m
repeat: 1   # twenty runs exceed the default measure.confirm-budget

# The exact run has 78 million transactions.
settings:
  measure.estimate: on

topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2

workload:
  - name: api
    region: us-east-1
    arrivals: 10000/s
    transactions:
      - {name: order, weight: 2, reads: 1, writes: 1}
      - {name: lookup, weight: 8, reads: 1}
    timeout: 2s
    connections: {pool: 1000}
    routing: {failover: [us-east-2]}

faults:
  - id: virginia-down
    at: 5m
    for: 2h
    region-outage: us-east-1

objectives:
  region: {rto: 1m, rpo: 0s}

expect:
  - lost == 0
  - availability > 99%
