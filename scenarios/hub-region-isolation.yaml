# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: hub-region-isolation
question: "Resilience Hub's multi-Region isolation test cuts the application's traffic between two regions. Which clients notice?"
duration: 50s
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
  - name: ohio                       # depends on the other region, which is what the test looks for
    region: us-east-2
    arrivals: 20/s
    transactions: {reads: 1, writes: 1}
    timeout: 2s
    retry: {attempts: 8, base: 50ms, cap: 4s, jitter: full}
    routing: {home: us-east-1}

settings:
  adjudicator.promise-interval: 10ms   # a longer interval makes the simulation faster

faults:
  - id: regions-isolated             # the test blocks subnets, transit gateways and VPC endpoints; it has no action for DSQL
    at: 15s
    for: 20s
    partition: {between: [[us-east-1], [us-east-2]], clients: only}

expect:
  - events(eviction-decided) == 0    # the peers keep their own link
  - rto(us-east-1, write) == 0s      # clients of their own region's endpoint pass the test
  - rto(us-east-2, write) > 18s      # clients of the other region's endpoint fail it
  - rpo == 0s
  - violations == 0
