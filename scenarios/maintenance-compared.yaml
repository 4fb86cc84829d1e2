# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
# dsqlsim compare maintenance-compared --architectures dsql-multi-region,aurora-multi-az,aurora-global
dsqlsim: 1
name: maintenance-compared
question: How much downtime does a version upgrade cause in place, with a blue/green deployment, and with DSQL's rolling maintenance?
duration: 20m
repeat: 1   # twenty runs exceed the default measure.confirm-budget
warmup: 10s

topology:
  architecture: dsql-multi-region       # `compare` substitutes the other architectures
  regions: [us-east-1, us-east-2]
  witness: us-west-2

workload:
  - name: orders
    region: us-east-1
    arrivals: 10/s
    transactions:
      - {name: order, weight: 8, reads: 2, writes: 2, statements: 3}
      - {name: lookup, weight: 2, reads: 4}
    keys: {space: 100000}
    retry: {attempts: 6, base: 20ms, cap: 2s, jitter: full}
    timeout: 2s

faults:
  - id: rolling                         # applies only to DSQL
    at: 20s
    rolling-restart: {role: adjudicator, down: 2s, gap: 4s}
  - id: blue-green                      # applies only to Aurora
    at: 70s
    blue-green: {timeout: 5m}
  - id: in-place                        # applies only to Aurora
    at: 4m
    upgrade: {version: major}

expect:
  - lost == 0
  - rto(us-east-1, write) < 1s during rolling
  - violations == 0
