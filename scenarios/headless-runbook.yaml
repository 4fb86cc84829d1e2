# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: headless-runbook
question: The secondary region of a global database has no instance. How long does the runbook "add an instance, fail over, move DNS" take?
duration: 12m
warmup: 10s

topology:
  architecture: aurora-global
  regions: [us-east-1, us-west-2]

workload:
  - name: app
    region: us-west-2
    arrivals: 2/s
    transactions: {reads: 1, writes: 1}
    timeout: 2s
    routing: {home: us-east-1, failover: [us-west-2], by: dns}

settings:
  aurora-global.headless: on
  aurora.instance-creation: 6m

faults:
  - id: region-lost
    at: 30s
    region-outage: us-east-1

operations:
  - {id: instance, at: 1m, add-instance: {to: us-west-2}}
  - {id: promotion, after: instance, failover: {to: us-west-2}}
  - {after: promotion, take-out: us-east-1}

expect:
  - events(endpoint-taken-out) == 1
  - rto(us-west-2, write) > 6m       # creating the instance takes most of it
  - rto(us-west-2, write) < 10m
  - violations == 0
