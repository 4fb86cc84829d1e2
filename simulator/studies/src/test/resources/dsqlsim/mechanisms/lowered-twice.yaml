dsqlsim: 1
name: lowered-twice
duration: 20s
warmup: 1s
seed: 610949
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 2
  partitions: 2
workload:
  - name: w1
    region: us-east-2
    arrivals: 25/s
    transactions:
      - {name: t1, reads: 3, writes: 2, statements: 3, shards: 2}
      - {name: t2, reads: 2, writes: 2, statements: 3, shards: 2}
      - {name: t3, reads: 0, writes: 3, statements: 3, shards: 2}
    keys: {space: 84, distribution: zipf, skew: 0.9}
    retry: {attempts: 8, base: 31ms, cap: 1s, jitter: full}
    timeout: 1360ms
    connections: {pool: 44}
  - name: w2
    region: us-east-1
    arrivals: 25/s
    transactions:
      - {name: t1, reads: 3, writes: 0, statements: 2}
    keys: {space: 84, distribution: zipf, skew: 0.9}
    retry: none
    timeout: 1979ms
    connections: {pool: 5}
faults:
  - id: f1
    at: 2570ms
    for: 400ms
    every: 590ms
    count: 12
    impair: {isolate: [us-east-2], loss: 1%, duplicate: 10%, jitter: 'exponential(12ms)', datagrams: true}
  - {id: f2, at: 2895ms, for: 1256ms, partition: {isolate: [us-east-1]}}
  - {id: f3, at: 4188ms, for: 10ms, crash: {role: storage, region: us-east-1}}
  - {id: f4, at: 4344ms, for: 28ms, pause: {role: control-plane}, every: 610ms, count: 12}
  - {id: f5, at: 4344ms, for: 8ms, pause: {role: journal}, every: 310ms, count: 12}
  - {id: f6, at: 4535ms, for: 1157ms, partition: {isolate: [us-east-1]}}
settings:
  adjudicator.promise-interval: 10ms
  adjudicator.keepalive-interval: 50ms
  adjudicator.lease-renewal: 20ms
  adjudicator.election-trigger: lease
  adjudicator.capacity: 4
  query-processor.busy-wait: 5ms
  query-processor.read-give-up: 1s
  storage.replacement-time: 2s
  membership.heartbeat: 50ms
  membership.detect: 500ms
  membership.vote-time: 50ms
  membership.stable-time: 500ms
  clock.drift: 10ppm
