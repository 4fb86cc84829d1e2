# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: dr-recipe-mended
question: The recipe's alarm has corrected dimensions and runs in the other region. How late does it fire, what does it miss, and which false alarms remain?
duration: 42m
repeat: 1   # twenty runs exceed the default measure.confirm-budget
warmup: 30s

topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2

workload:
  - name: virginia
    region: us-east-1
    arrivals: 2/s
    transactions: {reads: 1, writes: 1}
    timeout: 2s
    retry: {attempts: 4, base: 200ms, cap: 2s, jitter: full}
    connections: {pool: 20}
    routing: {home: us-east-1, failover: [us-east-2], by: dns}

monitoring:
  - name: virginia-health
    region: us-east-2                  # the monitor survives an outage of the region that it watches
    watches: us-east-1
    every: 2m
    alarm: {period: 5m, breaching: 2 of 2, missing: breaching, statistic: maximum}
    reaction: 5m
    action: {take-out: us-east-1}      # removes the region from DNS
  - name: ohio-health
    region: us-east-2
    every: 2m
    alarm: {period: 5m, breaching: 2 of 2, missing: breaching, statistic: maximum}

settings:
  route53.checkers: 0
  lifecycle.idle-after: 2m             # Ohio has no clients of its own
  adjudicator.promise-interval: 10ms

faults:
  - id: no-connections                 # only the data plane fails; the control plane reports ACTIVE
    at: 3m
    for: 15m
    connection-failure: {target: us-east-1, share: 100%, mode: drop}
  - id: virginia-dark
    at: 21m
    region-outage: us-east-1

expect:
  - availability(us-east-1) < 1% during no-connections
  - events(operator-decided) == 0 during no-connections     # no alarm covers a data plane failure
  - events(alarm-raised) == 1 during no-connections         # a false alarm, because Ohio is IDLE
  - time-to(alarm-raised) > 8m during virginia-dark         # ten minutes after the last healthy probe
  - time-to(alarm-raised) < 12m during virginia-dark
  - time-to(operator-decided) > 13m during virginia-dark
  - rto(us-east-1, write) > 13m
  - rto(us-east-1, write) < 19m during virginia-dark
  - rpo == 0s
  - violations == 0
