dsqlsim: 1
name: confirmed-by-the-evicted
duration: 20s
warmup: 1s
seed: 661249
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 4
  partitions: 2
workload:
  - name: w1
    region: us-east-2
    arrivals: 50/s
    transactions:
      - {name: t1, reads: 1, writes: 3, statements: 2, work: 'exponential(19ms)', shards: 3}
      - {name: t2, reads: 0, writes: 3, statements: 2, work: 'exponential(4ms)'}
    keys: {space: 85, distribution: zipf, skew: 0.9}
    retry: {attempts: 4, base: 5ms, cap: 1s, jitter: equal}
    connections: {pool: 39}
faults:
  - {id: f1, at: 1910ms, for: 150ms, partition: {isolate: [{role: crossbar}]}}
  - {id: f2, at: 2064ms, for: 6ms, crash: {role: control-plane, region: us-west-2}, every: 120ms, count: 12}
  - id: f3
    at: 2124ms
    for: 2949ms
    partition: {between: [us-east-1, us-east-2], direction: inbound}
    every: 3959ms
    count: 2
  - id: f4
    at: 2842ms
    for: 1034ms
    partition: {between: [us-east-2, us-west-2], direction: inbound}
    every: 1319ms
    count: 7
  - {id: f5, at: 6569ms, for: 10ms, disk: {role: journal, region: us-east-1, lose: true}, every: 70ms, count: 2}
settings:
  adjudicator.promise-interval: 50ms
  adjudicator.keepalive-interval: 50ms
  adjudicator.lead: 2ms
  adjudicator.vote-time: 1ms
  adjudicator.promise-relay: 1
  query-processor.commit-retry-for: 5s
  query-processor.busy-wait: 500us
  query-processor.read-timeout: 200ms
  journal.head: remote
  crossbar.hop: 'lognormal(p50 0.3ms, p99 15ms)'
  storage.replacement-time: 100ms
  membership.heartbeat: 50ms
  membership.detect: 500ms
  membership.vote-time: 10ms
  membership.stable-time: 500ms
  clock.drift: 10ppm
  clock.offset: -6us
  adjudicator.lease: 2s
