# Commits expire while the new leader waits for the old lease, so w1 fails over to the lost region. Its clients have no timeout.
dsqlsim: 1
name: failover-to-the-lost-region
duration: 20s
warmup: 1s
seed: 68317
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, eu-west-1]
  witness: us-east-2
  shards: 2
  partitions: 2
isolation: serializable
workload:
  - name: w1
    region: eu-west-1
    arrivals: 25/s
    transactions:
      - {name: t1, reads: 3, writes: 1, statements: 2}
    keys: {space: 40}
    retry: {attempts: 7, base: 2ms, cap: 1s, jitter: equal, unknown: retry}
    connections: {pool: 7}
    routing: {home: eu-west-1, failover: [us-east-1]}
  - name: w2
    region: us-east-1
    arrivals: 25/s
    transactions:
      - {name: t1, reads: 0, writes: 1, statements: 1, work: exponential(49ms)}
      - {name: t2, reads: 1, writes: 2, statements: 3, blind: true}
      - {name: t3, reads: 1, writes: 1, statements: 2}
    keys: {space: 40}
    retry: {attempts: 3, base: 36ms, cap: 1s, jitter: none, unknown: retry}
    connections: {pool: 35}
    routing: {home: us-east-1, failover: [eu-west-1]}
faults:
  - {id: f1, at: 1500ms, for: 10500ms, region-outage: us-east-1}
settings:
  journal.peer-confirmation: off
  adjudicator.promise-interval: 10ms
  adjudicator.keepalive-interval: 50ms
  adjudicator.takeover-timeout: 1s
  adjudicator.check-time: exponential(1ms)
  query-processor.commit-retry-for: 500ms
  storage.apply-time: 0.2ms
  storage.replacement-time: 2s
  membership.heartbeat: 200ms
  membership.detect: 1500ms
  membership.vote-time: 10ms
  membership.stable-time: 500ms
  clock.bound: 2ms
  clock.disruption: 5ms
  adjudicator.lease: 2s
  adjudicator.election-timeout: 300ms..600ms
  storage.split-restore-time: 0ms
  storage.split-snapshot-age: 1000ms
operations:
  - {at: 12000000us, split: {partition: 1}}
