dsqlsim: 1
name: end-of-a-log
duration: 12s
warmup: 1s
seed: 788116
topology:
  architecture: dsql-single-region
  regions: [us-east-1]
  shards: 2
  partitions: 2
workload:
  - name: w1
    region: us-east-1
    arrivals: 8/s
    transactions:
      - {name: t1, reads: 1, writes: 0, statements: 1, work: 'exponential(1756ms)'}
    keys: {space: 40, distribution: hotspot, hot-share: 95%, hot-keys: 1}
    retry: {attempts: 3, base: 5ms, cap: 1s, jitter: equal}
    timeout: 1285ms
    connections: {pool: 51}
  - name: w2
    region: us-east-1
    arrivals: 8/s
    transactions:
      - {name: t1, reads: 2, writes: 1, statements: 2, for-update: 1, work: 'exponential(543ms)'}
      - {name: t2, reads: 1, writes: 0, statements: 1, work: 'exponential(46ms)'}
    keys: {space: 40, distribution: hotspot, hot-share: 95%, hot-keys: 1}
    retry: {attempts: 6, base: 5ms, cap: 1s, jitter: none, unknown: retry}
    connections: {pool: 7}
faults:
  - {id: f1, at: 1770ms, for: 400ms, every: 550ms, count: 12, crash: {role: journal, shard: 1}}
  - id: f2
    at: 2612ms
    for: 3066ms
    partition: {between: [[{role: journal, zone: us-east-1b}, {role: adjudicator, zone: us-east-1b}], [{role: journal, zone: us-east-1a}, {role: adjudicator, zone: us-east-1a}, {role: journal, zone: us-east-1c}, {role: adjudicator, zone: us-east-1c}]]}
  - {id: f3, at: 2880ms, for: 60ms, pause: {role: adjudicator-leader, zone: us-east-1c}}
  - {id: f4, at: 4267ms, for: 39ms, crash: {role: journal, zone: us-east-1b}}
  - {id: f5, at: 4359ms, for: 100ms, crash: {role: crossbar, zone: us-east-1b}}
  - {id: f6, at: 5432ms, for: 3ms, crash: {role: query-processor, zone: us-east-1b}}
settings:
  adjudicator.promise-interval: 5ms
  adjudicator.keepalive-interval: 10ms
  adjudicator.lease-renewal: 20ms
  adjudicator.check-time: 'exponential(1ms)'
  query-processor.commit-retry-for: 500ms
  query-processor.busy-wait: 500us
  query-processor.read-timeout: 10ms
  query-processor.read-give-up: 1s
  journal.catch-up-rate: x20
  storage.apply-time: 0.2ms
  storage.replacement-time: 100ms
  clock.drift: 10ppm
  limits.bytes: 4KiB
  journal.retention: 1s
  storage.retention: 3s
  limits.transaction-age: 1500ms
