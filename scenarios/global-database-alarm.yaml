# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: global-database-alarm
question: What is the RTO of Aurora Global Database when failover waits for an alarm and an operator's decision?
duration: 20m
warmup: 30s

topology:
  architecture: aurora-global
  regions: [us-east-1, us-east-2]

workload:
  - name: orders
    region: us-east-1
    arrivals: 20/s
    transactions: {reads: 1, writes: 1}
    keys: {space: 100000}
    timeout: 2s
    retry: {attempts: 4, base: 200ms, cap: 2s, jitter: full}
    connections: {pool: 50}
    routing: {failover: [us-east-2], by: dns}

monitoring:
  - name: writer-health
    region: us-east-2                # the monitor must survive an outage of the region that it watches
    watches: us-east-1
    probe: read                      # probes the database, not its control plane
    every: 1m
    alarm: {period: 1m, breaching: 2 of 3, missing: missing, statistic: maximum}
    reaction: 5m                     # the on-call operator responds, investigates and accepts the data loss
    action: {failover: {to: us-east-2}}

faults:
  - id: virginia-dark
    at: 3m
    region-outage: us-east-1

expect:
  - time-to(alarm-raised) > 1m         # two probes must fail
  - time-to(operator-decided) > 6m
  - rto(us-east-1, write) > 7m       # the database failover itself takes one minute of this
  - rto(us-east-1, write) < 15m
  - rpo > 0s
  - rpo < 5s
  - violations == 0
