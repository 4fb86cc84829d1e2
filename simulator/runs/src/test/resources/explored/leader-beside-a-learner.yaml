dsqlsim: 1
name: explored-332
duration: 20s
warmup: 1s
seed: 741735
topology:
  architecture: dsql-single-region
  regions: [us-east-1]
  shards: 3
  partitions: 2
workload:
  - name: w1
    region: us-east-1
    arrivals: 25/s
    transactions:
      - {name: t1, reads: 0, writes: 2, statements: 1, work: 'exponential(6ms)', shards: 2}
      - {name: t2, reads: 3, writes: 0, statements: 2, work: 'exponential(6ms)'}
      - {name: t3, reads: 3, writes: 0, statements: 1, for-update: 3}
    keys: {space: 108, distribution: zipf, skew: 0.9}
    retry: none
    connections: {pool: 5}
  - name: w2
    region: us-east-1
    clients: {count: 3, think: 80ms}
    transactions:
      - {name: t1, reads: 3, writes: 1, statements: 2, blind: true, work: 'exponential(1ms)'}
    keys: {space: 108, distribution: zipf, skew: 0.9}
    retry: {attempts: 8, base: 4ms, cap: 1s, jitter: full, unknown: retry}
    connections: {pool: 9}
faults:
  - id: f1
    at: 2150ms
    for: 30ms
    every: 250ms
    count: 7
    clock: {role: journal, zone: us-east-1b, shard: 1, drift: 40ppm}
  - {id: f2, at: 5520ms, for: 240ms, every: 630ms, count: 4, partition: {between: [us-east-1a, us-east-1c]}}
  - {id: f3, at: 6280ms, for: 120ms, disk: {role: journal, zone: us-east-1a, lose: true}}
  - {id: f4, at: 6620ms, for: 400ms, every: 550ms, count: 2, connection-failure: {target: us-east-1, share: 50%, mode: drop}}
  - {id: f5, at: 9430ms, for: 570ms, disk: {role: journal, zone: us-east-1c, stall: true}}
  - {id: f6, at: 9880ms, for: 90ms, every: 890ms, count: 2, hot-keys: {workload: w1, share: 50%, keys: 1}}
settings:
  adjudicator.promise-interval: 10ms
  adjudicator.keepalive-interval: 5ms
  adjudicator.lease-renewal: 5ms
  adjudicator.election-timeout: 100ms..200ms
  adjudicator.lead: 0ms
  clock.drift: 40ppm
  query-processor.read-timeout: 50ms
  query-processor.read-give-up: 1s
  journal.persist: 0.3ms
  storage.apply-time: 0.2ms
  storage.replacement-time: 100ms
