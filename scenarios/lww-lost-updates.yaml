# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: lww-lost-updates
question: Both regions accept writes, even during a network partition. How many acknowledged updates are silently overwritten?
duration: 90s
warmup: 10s

topology:
  architecture: active-active-lww
  regions: [us-east-1, us-east-2]

workload:
  - name: virginia
    region: us-east-1
    arrivals: 100/s
    transactions: &mix
      - {name: order, weight: 8, reads: 1, writes: 2, statements: 3}
      - {name: lookup, weight: 2, reads: 4}
    keys: &rows {space: 20000}
    retry: &patience {attempts: 6, base: 20ms, cap: 2s, jitter: full}
    timeout: 2s
    routing: {failover: [us-east-2]}
  - name: ohio
    region: us-east-2
    arrivals: 100/s
    transactions: *mix
    keys: *rows
    retry: *patience
    timeout: 2s
    routing: {failover: [us-east-1]}

settings:
  active-active-lww.resolver: last-writer-wins    # `vector-clock` detects the conflicts, but loses as many updates

faults:
  - id: link-cut
    at: 30s
    for: 20s
    partition: {between: [[us-east-1], [us-east-2]]}

expect:
  - availability == 100%               # no client waits for the other region or sees an error
  - latency.commit.p99 < 15ms
  - replication-lag.p50 < 600ms during before
  - replication-lag.max > 15s          # writes accumulate during the partition
  - lost == 0                          # the log keeps every commit; the updates are overwritten, not missing
  - rpo > 10s                          # writes overwritten because of the partition count towards the RPO
  - lost-updates > 20 during before    # replication lag alone causes lost updates
  - lost-updates > 300 during recovery link-cut
  - stale-reads > 500
  - safety(linearizable-reads) == not-promised
