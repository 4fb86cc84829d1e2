# The operator needs twenty minutes to order the failover.
dsqlsim: 1
duration: 30m
topology: {architecture: aurora-global, regions: [us-east-1, us-west-2]}
workload:
  - name: api
    arrivals: 5/s
    application: external
    timeout: 2s
    routing: {failover: [us-west-2]}
    transactions: {reads: 1, writes: 1}
faults:
  - {id: drill, at: 1m, region-outage: us-east-1}
  - {at: 2m, failover: {to: us-west-2, decision-time: 19m}}
objectives:
  region: {rto: 15m}
