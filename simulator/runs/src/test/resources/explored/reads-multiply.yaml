dsqlsim: 1
name: hang-20
duration: 14s
warmup: 1s
seed: 1023648
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 2
  partitions: 2
workload:
  - name: w1
    region: us-east-1
    arrivals: 50/s
    transactions:
      - {name: t1, reads: 3, writes: 2, statements: 2, shards: 2}
      - {name: t2, reads: 0, writes: 1, statements: 1, work: 'exponential(7ms)'}
    keys: {space: 196}
    retry: {attempts: 7, base: 2ms, cap: 1s, jitter: equal}
    connections: {pool: 30}
    routing: {home: us-east-1, failover: [us-east-2]}
faults:
  - id: f1
    at: 1500ms
    for: 4500ms
    impair: {isolate: [{role: query-processor}], jitter: 'exponential(19ms)', duplicate: 20%, datagrams: true}
  - {id: f2, at: 1870ms, for: 400ms, every: 650ms, count: 6, pause: {role: journal, region: us-west-2, shard: 1}}
  - {id: f3, at: 1880ms, for: 1010ms, impair: {isolate: [us-east-1], loss: 1%}}
  - {id: f4, at: 2105ms, for: 79ms, every: 349ms, count: 11, pause: {role: adjudicator-leader, shard: 1}}
  - {id: f5, at: 2151ms, for: 32ms, every: 349ms, count: 11, crash: {role: journal, shard: 1}}
  - {id: f6, at: 2970ms, for: 300ms, region-outage: us-east-1}
  - id: f7
    at: 4580ms
    for: 60ms
    every: 310ms
    count: 5
    clock: {role: journal, region: us-east-2, step: -0.03ms}
  - id: f8
    at: 5580ms
    for: 30ms
    every: 280ms
    count: 2
    impair: {between: [us-west-2, us-east-1], loss: 50%, duplicate: 10%, jitter: 'exponential(39ms)', datagrams: true, share: 50%}
settings:
  adjudicator.promise-interval: 20ms
  adjudicator.keepalive-interval: 50ms
  adjudicator.election-timeout: 150ms..900ms
  adjudicator.lease-renewal: 80ms
  adjudicator.promise-timeout: 90ms
  clock.drift: 40ppm
  query-processor.commit-timeout: 150ms
  query-processor.commit-retry-for: 500ms
  query-processor.read-timeout: 200ms
  journal.persist: 'exponential(2ms)'
  storage.replacement-time: 2s
  membership.heartbeat: 50ms
  membership.detect: 500ms
  membership.vote-time: 200ms
  membership.stable-time: 2s
  adjudicator.election-time: 50ms
  faults.planted-bug: none
