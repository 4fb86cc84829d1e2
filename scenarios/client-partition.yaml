# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: client-partition
question: An FIS network action cuts the application off from its region's endpoint. How soon does it use the other region?
duration: 50s
warmup: 5s

topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2

workload:
  - name: app
    region: us-east-1
    arrivals: 10/s
    transactions: {reads: 1, writes: 1}
    timeout: 2s
    routing: {home: us-east-1, failover: [us-east-2]}

settings:
  adjudicator.promise-interval: 20ms # a longer interval makes the simulation faster

faults:
  - id: endpoint-blocked
    at: 15s
    for: 20s
    partition: {isolate: [us-east-1], clients: only}

expect:
  - events(eviction-decided) == 0    # the database notices nothing
  - rto(us-east-1, write) < 6s       # the client's timeout and routing.failures determine it
  - rpo == 0s
  - violations == 0
