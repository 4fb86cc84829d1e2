# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: hub-region-recovery
question: "Resilience Hub's multi-Region recovery test: Virginia's endpoint is blocked. Does Ohio serve its clients within the RTO?"
duration: 80s
warmup: 5s

topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2

workload:
  - name: virginia
    region: us-east-1
    arrivals: 20/s
    transactions: {reads: 1, writes: 1}
    timeout: 2s
    retry: {attempts: 8, base: 50ms, cap: 4s, jitter: full}
    routing: {home: us-east-1, failover: [us-east-2]}

settings:
  adjudicator.promise-interval: 10ms   # a longer interval makes the simulation faster

faults:
  - id: endpoint-blocked
    at: 15s
    disruption: region
    connection-failure: {target: us-east-1, share: 100%, mode: drop}

objectives:
  region: {rto: 1m, rpo: 0s}           # replace with the multi-Region objectives of your resilience policy

expect:
  - events(rerouted) >= 1
  - availability >= 95%
  - violations == 0
