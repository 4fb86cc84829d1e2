dsqlsim: 1
name: lease-longer-than-retention
duration: 20s
warmup: 1s
seed: 379782
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 1
  partitions: 1
clocks:
  - {region: us-east-1, offset: -8268us, bound: 8704us}
  - {region: us-east-2, offset: 8268us, bound: 8704us}
  - {region: us-west-2, offset: -8268us, bound: 8704us}
  - {role: adjudicator, offset: -8268us, bound: 8704us}
workload:
  - name: w1
    region: us-east-1
    arrivals: 25/s
    transactions:
      - {name: t1, reads: 0, writes: 2, statements: 1, work: 'exponential(1ms)'}
      - {name: t2, reads: 2, writes: 2, statements: 1}
      - {name: t3, reads: 2, writes: 1, statements: 2, work: 'exponential(3ms)'}
    keys: {space: 15, distribution: zipf, skew: 0.9}
    retry: {attempts: 7, base: 13ms, cap: 1s, jitter: decorrelated}
    connections: {pool: 33}
    routing: {home: us-east-1, failover: [us-east-2]}
  - name: w2
    region: us-east-2
    arrivals: 25/s
    transactions:
      - {name: t1, reads: 3, writes: 3, statements: 3}
      - {name: t2, reads: 2, writes: 3, statements: 1, for-update: 2, work: 'exponential(2ms)'}
      - {name: t3, reads: 2, writes: 2, statements: 3}
    keys: {space: 15, distribution: zipf, skew: 0.9}
    retry: none
    timeout: 4009ms
    connections: {pool: 8}
    routing: {home: us-east-2, failover: [us-east-1]}
faults:
  - {id: f1, at: 1500ms, for: 30ms, every: 170ms, count: 12, clock: {role: query-processor, disrupt: true}}
  - id: f2
    at: 2690ms
    for: 786ms
    every: 1529ms
    count: 6
    clock: {role: adjudicator-leader, shard: 0, disrupt: true}
  - {id: f3, at: 2690ms, for: 771ms, every: 1529ms, count: 6, pause: {role: adjudicator-leader, shard: 0}}
settings:
  adjudicator.promise-interval: 50ms
  adjudicator.keepalive-interval: 50ms
  adjudicator.election-timeout: 150ms..900ms
  adjudicator.lease: 2s
  adjudicator.election-time: 1ms
  adjudicator.lead-margin: 0ms
  adjudicator.check-time: 'exponential(1ms)'
  query-processor.commit-timeout: 20ms
  query-processor.statement-time: 0.1ms
  storage.replacement-time: 500ms
  membership.heartbeat: 100ms
  membership.detect: 700ms
  membership.vote-time: 200ms
  membership.stable-time: 2s
  control-plane.refuse-after: 2s
  clock.drift: 10ppm
  journal.retention: 1500ms
  storage.retention: 2s
  limits.transaction-age: 3s
  query-processor.commit-retry-for: 5s
  adjudicator.lead: 0ms
