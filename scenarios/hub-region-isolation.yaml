# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: hub-region-isolation
question: "Resilience Hub's multi-Region isolation test: a region must keep serving without its peer. How long does the region that DSQL evicts fail this test?"
duration: 115s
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
  - name: ohio
    region: us-east-2
    arrivals: 20/s
    transactions: {reads: 1, writes: 1}
    timeout: 2s
    retry: {attempts: 8, base: 50ms, cap: 4s, jitter: full}

settings:
  adjudicator.promise-interval: 10ms   # a longer interval makes the simulation faster

faults:
  - id: peers-isolated
    at: 15s
    for: 20s
    partition: {between: [[us-east-1], [us-east-2]]}

caveats:
  - PASS means that the expectations below hold. The evicted region would fail the Resilience Hub test.
  - The evicted region waits for membership.stable-time after the partition ends. That time is an assumption.

expect:                                # the test needs uninterrupted service, so the evicted region fails it by design
  - events(eviction-decided) == 1
  - events(readmitted) == 1
  - rto > 20s                          # the evicted region is down for longer than the partition lasts
  - rpo == 0s
  - violations == 0
