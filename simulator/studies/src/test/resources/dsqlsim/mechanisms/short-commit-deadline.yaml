dsqlsim: 1
name: short-commit-deadline
question: Without a replica in the witness, some commits take longer than commit-retry-for. Is that mistaken for partial service?
duration: 20s
warmup: 1s
seed: 81458
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, ap-southeast-1]
  witness: eu-west-1
  shards: 4
  partitions: 2
workload:
  - name: w1
    region: us-east-1
    arrivals: 25/s
    transactions:
      - {name: t1, reads: 0, writes: 2, statements: 2, blind: true, work: exponential(1ms), shards: 2}
      - {name: t2, reads: 2, writes: 0, statements: 2, work: exponential(6ms)}
      - {name: t3, reads: 3, writes: 1, statements: 1, blind: true}
    keys: {space: 66, distribution: zipf, skew: 0.9}
    retry: {attempts: 4, base: 28ms, cap: 1s, jitter: equal, unknown: retry}
    timeout: 719ms
    connections: {pool: 7}
    routing: {home: us-east-1, failover: [ap-southeast-1]}
  - name: w2
    region: ap-southeast-1
    arrivals: 25/s
    transactions:
      - {name: t1, reads: 3, writes: 0, statements: 3}
      - {name: t2, reads: 0, writes: 2, statements: 2}
    keys: {space: 66, distribution: zipf, skew: 0.9}
    retry: {attempts: 2, base: 1ms, cap: 1s, jitter: decorrelated}
    timeout: 3854ms
    connections: {pool: 11}
faults:
  - {id: f1, at: 1500ms, for: 10500ms, crash: {role: journal, region: eu-west-1, shard: 2}}
settings:
  journal.peer-confirmation: off
  adjudicator.promise-interval: 50ms
  adjudicator.keepalive-interval: 50ms
  adjudicator.takeover-timeout: 1s
  query-processor.commit-retry-for: 500ms
  query-processor.read-timeout: 200ms
  storage.read-time: 0.1ms
  storage.replacement-time: 500ms
  membership.heartbeat: 50ms
  membership.detect: 1s
  membership.vote-time: 10ms
  membership.stable-time: 1s
  clock.disruption: 5ms
  network.connection-timeout: 1s
  network.zone: 0.15ms
  adjudicator.lease: 2s
  adjudicator.election-timeout: 300ms..600ms
  storage.split-restore-time: 0ms
  storage.split-snapshot-age: 1000ms
operations:
  - {at: 1767735us, split: {shard: 1}}
