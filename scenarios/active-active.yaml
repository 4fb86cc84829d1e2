# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: active-active
question: Both regions serve users behind an accelerator, and each can take the other's load. What does the loss of one cost?
duration: 90s

topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2

workload:
  - name: virginia
    region: us-east-1
    arrivals: 5/s
    transactions: {reads: 1, writes: 1}
    timeout: 2s
    application: {standby: us-east-2, switch: accelerator}
  - name: ohio
    region: us-east-2
    arrivals: 5/s
    transactions: {reads: 1, writes: 1}
    timeout: 2s
    application: {standby: us-east-1, switch: accelerator}

settings:
  application.health-check: uniform(7s, 12s)  # the load balancer checks every 5 s
  adjudicator.promise-interval: 50ms # fewer heartbeats make the run cheap, and reads slower

faults:
  - {id: region-lost, at: 20s, region-outage: us-east-1}

objectives:
  region: {rto: 1m, rpo: 0s}

expect:
  - rto(us-east-1, write) > 20s      # the health checks
  - rto(us-east-2, write) < 10s      # only the database's stall
  - violations == 0
