dsqlsim: 1
name: clock-gone
question: The clock of a coordinator loses its bound while it waits for votes; does it commit by it?
duration: 12s
warmup: 1s
seed: 125381
topology:
  architecture: dsql-single-region
  regions: [us-east-1]
  shards: 2
  partitions: 1
clocks:
  - {zone: us-east-1a, offset: 2657us, bound: 2797us}
  - {zone: us-east-1b, offset: 2657us, bound: 2797us}
  - {zone: us-east-1c, offset: 2657us, bound: 2797us}
  - {role: crossbar, offset: -2657us, bound: 2797us}
workload:
  - name: w1
    region: us-east-1
    clients: {count: 6, think: 80ms}
    transactions:
      - {name: t1, reads: 3, writes: 3, statements: 1, for-update: 2}
      - {name: t2, reads: 2, writes: 2, statements: 2, shards: 2}
      - {name: t3, reads: 3, writes: 2, statements: 3, shards: 2}
    keys: {space: 138}
    retry: {attempts: 5, base: 6ms, cap: 1s, jitter: decorrelated}
    timeout: 1102ms
    connections: {pool: 14}
faults:
  - id: f1
    at: 5368ms
    for: 225ms
    every: 739ms
    count: 4
    clock: {role: adjudicator-leader, shard: 0, disrupt: true}
  - {id: f2, at: 5368ms, for: 175ms, every: 739ms, count: 5, pause: {role: adjudicator-leader, shard: 0}}
settings:
  adjudicator.promise-interval: 10ms
  adjudicator.keepalive-interval: 10ms
  adjudicator.lease-renewal: 20ms
  adjudicator.check-time: 500us
  adjudicator.promise-relay: 16
  query-processor.binding: transaction
  crossbar.hop: 'exponential(1ms)'
  storage.replacement-time: 100ms
  clock.drift: 40ppm
  storage.retention: 2s
  adjudicator.conflict-window: 2s
  limits.transaction-age: 1500ms
  query-processor.commit-retry-for: 900ms
  adjudicator.election-timeout: 30ms..400ms
  adjudicator.election-time: 1ms
  adjudicator.lease: 150ms
