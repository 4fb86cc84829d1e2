dsqlsim: 1
name: returned-during-uniform-trouble
duration: 20s
warmup: 1s
seed: 1016570
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, ap-northeast-1]
  witness: us-west-2
  shards: 1
  partitions: 2
clocks:
  - {region: us-east-1, offset: -12239us, bound: 12884us}
  - {region: ap-northeast-1, offset: 12239us, bound: 12884us}
  - {region: us-west-2, offset: -12239us, bound: 12884us}
  - {role: query-processor, offset: -12239us, bound: 12884us}
workload:
  - name: w1
    region: ap-northeast-1
    arrivals: 25/s
    transactions:
      - {name: t1, reads: 0, writes: 3, statements: 3}
      - {name: t2, reads: 0, writes: 3, statements: 1}
      - {name: t3, reads: 0, writes: 3, statements: 3}
    keys: {space: 10, distribution: zipf, skew: 0.9}
    retry: none
    timeout: 300ms
    connections: {pool: 19}
  - name: w2
    region: us-east-1
    arrivals: 25/s
    transactions:
      - {name: t1, reads: 2, writes: 0, statements: 2}
      - {name: t2, reads: 3, writes: 2, statements: 1, for-update: 1}
      - {name: t3, reads: 1, writes: 0, statements: 1, work: exponential(2ms)}
    keys: {space: 10, distribution: zipf, skew: 0.9}
    retry: {attempts: 4, base: 1ms, cap: 1s, jitter: equal, unknown: retry}
    timeout: 312ms
    connections: {pool: 11}
    routing: {home: us-east-1, failover: [ap-northeast-1]}
faults:
  - {id: f1, at: 1500ms, for: 30ms, every: 170ms, count: 12, clock: {role: query-processor, disrupt: true}}
  - {id: f2, at: 1500ms, for: 3ms, every: 266ms, count: 39, crash: {role: storage, region: us-east-1}}
  - id: f3
    at: 4180ms
    for: 575ms
    every: 1142ms
    count: 7
    clock: {role: adjudicator-leader, shard: 0, disrupt: true}
  - {id: f4, at: 4180ms, for: 533ms, every: 1142ms, count: 7, pause: {role: adjudicator-leader, shard: 0}}
  - id: f5
    at: 7200ms
    for: 390ms
    clock: {role: adjudicator-standby, region: us-east-1, shard: 0, drift: -40ppm}
  - {id: f6, at: 11860ms, for: 140ms, partition: {between: [us-west-2, us-east-1]}}
settings:
  adjudicator.promise-interval: 10ms
  adjudicator.keepalive-interval: 50ms
  adjudicator.election-timeout: 400ms..900ms
  adjudicator.lease: 2s
  adjudicator.lead: 40ms
  adjudicator.lead-margin: 5ms
  adjudicator.covered-bound: 10ms
  adjudicator.check-time: 500us
  crossbar.hop: lognormal(p50 0.3ms, p99 15ms)
  crossbar.flush: 0ms
  storage.replace-after: 50ms
  storage.replacement-time: 100ms
  membership.heartbeat: 100ms
  membership.detect: 1s
  membership.vote-time: 200ms
  membership.stable-time: 2s
  control-plane.refuse-after: 2s
  health.interval: 50ms
  health.window: 800ms
  health.sustain: 1s
  health.harm-share: 0%
  health.harm-latency: 5s
  adjudicator.pre-vote: off
  router.connect-burst: 100
  adjudicator.election-time: 150ms
  health.detector: on
  health.false-suspicions-until: 1m
