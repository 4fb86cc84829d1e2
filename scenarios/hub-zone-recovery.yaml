# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: hub-zone-recovery
question: "Resilience Hub's Availability Zone recovery test: does service return within the RTO, and stay available while the zone is down?"
duration: 80s
warmup: 5s

topology:
  architecture: dsql-single-region
  regions: [us-east-1]

workload:
  - name: orders
    region: us-east-1
    arrivals: 20/s
    transactions: {reads: 1, writes: 1}
    timeout: 2s
    retry: {attempts: 8, base: 50ms, cap: 4s, jitter: full}

settings:
  adjudicator.promise-interval: 10ms   # a longer interval makes the simulation faster

faults:
  - id: zone-impaired
    at: 15s
    zone-outage: us-east-1a

objectives:
  zone: {rto: 1m, rpo: 0s}             # replace with the Multi-AZ objectives of your resilience policy

expect:
  - availability >= 95%
  - violations == 0
