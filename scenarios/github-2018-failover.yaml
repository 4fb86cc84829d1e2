# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
# Incident report: https://github.blog/2018-10-30-oct21-post-incident-analysis/
dsqlsim: 1
name: github-2018-failover
question: A site is partitioned for 43 seconds and automation promotes the other coast (GitHub, October 2018). How much data is lost, and what is the latency afterwards?
duration: 5m
warmup: 20s

topology:
  architecture: aurora-global            # like GitHub's MySQL, one primary site with an asynchronous replica
  regions: [us-east-1, us-west-2]

workload:
  - name: github
    region: us-east-1
    arrivals: 100/s
    transactions:
      - {name: push, weight: 3, reads: 2, writes: 2, statements: 3}
      - {name: page, weight: 7, reads: 4}
    keys: {space: 100000}
    timeout: 2s
    retry: {attempts: 6, base: 100ms, cap: 4s, jitter: full}
    routing: {home: us-east-1, failover: [us-west-2]}

settings:
  aurora-global.failover-time: 20s       # the failover was automatic
  aurora-global.lag: lognormal(p50 3s, p99 6s)

faults:
  - id: cut-off
    at: 60s
    for: 43s
    partition: {isolate: [us-east-1], clients: true}
  - id: promotion
    at: 60s
    failover: {to: us-west-2, decision-time: 10s}

expect:
  - lost > 50                            # reported 954 writes in the busiest cluster, reconciled manually
  - rpo > 2s                             # a few seconds of writes had not replicated
  - rpo < 10s
  - rto(us-east-1, write) > 30s
  - rto(us-east-1, write) < 90s
  - latency.commit.p50 < 5ms during before
  - latency.commit.p50 > 50ms during recovery cut-off      # commits cross the country after the failover
