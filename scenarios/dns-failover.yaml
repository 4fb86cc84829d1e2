# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: dns-failover
question: Region us-east-1 fails. How much downtime do Virginia's clients see while Route 53 fails them over to Ohio?
duration: 180s
warmup: 10s

topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 2
  partitions: 2

workload:
  - name: virginia
    region: us-east-1
    arrivals: 50/s
    transactions: &mix
      - {name: order, weight: 8, reads: 2, writes: 2, statements: 3}
      - {name: lookup, weight: 2, reads: 4}
    keys: &rows {space: 100000}
    retry: &patience {attempts: 40, base: 100ms, cap: 4s, jitter: full}
    timeout: 2s
    connections: {pool: 100}
    routing: {failover: [us-east-2], by: dns, policy: latency}
  - name: ohio
    region: us-east-2
    arrivals: 50/s
    transactions: *mix
    keys: *rows
    retry: *patience
    timeout: 2s
    connections: {pool: 100}
    routing: {failover: [us-east-1], by: dns, policy: latency}

settings:
  route53.interval: 10s              # the standard interval of 30s adds a minute
  route53.failure-threshold: 3
  routing.dns-ttl: 60s

faults:
  - id: virginia-dark
    at: 30s
    region-outage: us-east-1

expect:
  - rpo == 0s
  - time-to(endpoint-unhealthy) > 24s          # 14 of 16 health checkers must see three consecutive timeouts
  - time-to(endpoint-unhealthy) < 37s
  - time-to(rerouted) < 97s                    # clients then cache the old DNS answer for up to its TTL
  - rto(us-east-1, write) > 30s
  - rto(us-east-1, write) < 110s
  - rto(us-east-2, write) < 15s                # DSQL recovers after the eviction; the remaining downtime is DNS
  - events(rerouted) == 1
  - violations == 0
