dsqlsim: 1
name: left-behind
duration: 20s
warmup: 1s
seed: 744443
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 3
  partitions: 2
workload:
  - name: w1
    region: us-east-2
    arrivals: 25/s
    transactions:
      - {name: t1, reads: 3, writes: 1, statements: 1, blind: true, for-update: 3, work: 'exponential(48ms)'}
    keys: {space: 145, distribution: zipf, skew: 0.9}
    retry: {attempts: 8, base: 2ms, cap: 1s, jitter: decorrelated}
    timeout: 2672ms
    connections: {pool: 53}
    routing: {home: us-east-2, failover: [us-east-1]}
  - name: w2
    region: us-east-1
    arrivals: 25/s
    transactions:
      - {name: t1, reads: 1, writes: 2, statements: 2, for-update: 1, shards: 2}
    keys: {space: 145, distribution: zipf, skew: 0.9}
    retry: {attempts: 4, base: 18ms, cap: 1s, jitter: decorrelated}
    connections: {pool: 40}
    routing: {home: us-east-1, failover: [us-east-2]}
faults:
  - {id: f1, at: 1896ms, for: 1838ms, partition: {isolate: [us-east-2]}, every: 4197ms, count: 2}
settings:
  adjudicator.promise-interval: 20ms
  adjudicator.keepalive-interval: 50ms
  adjudicator.lease-renewal: 20ms
  adjudicator.takeover-timeout: never
  adjudicator.vote-time: 'exponential(5ms)'
  adjudicator.check-time: 'exponential(1ms)'
  query-processor.commit-timeout: 1s
  query-processor.read-give-up: 1s
  journal.persist: 0.3ms
  storage.apply-time: 0.2ms
  storage.replacement-time: 2s
  membership.heartbeat: 50ms
  membership.detect: 500ms
  membership.vote-time: 200ms
  membership.stable-time: 500ms
  clock.offset: -6us
  journal.retention: 1s
  adjudicator.conflict-window: 3s
  limits.transaction-age: 1s
  query-processor.commit-retry-for: 500ms
  network.heartbeats: apart
