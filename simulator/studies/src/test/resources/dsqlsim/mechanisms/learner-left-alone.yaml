dsqlsim: 1
name: learner-left-alone
question: The witness loses its disk again and again, and meanwhile a late heartbeat makes a region look gone; is a quorum left?
duration: 20s
warmup: 1s
seed: 965431
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 1
  partitions: 2
workload:
  - name: w1
    region: us-east-2
    arrivals: 25/s
    transactions:
      - {name: t1, reads: 2, writes: 2, statements: 2, for-update: 2}
      - {name: t2, reads: 0, writes: 1, statements: 1, blind: true}
      - {name: t3, reads: 2, writes: 1, statements: 1, for-update: 2, work: 'exponential(34ms)'}
    keys: {space: 182}
    retry: {attempts: 3, base: 35ms, cap: 1s, jitter: decorrelated}
    timeout: 465ms
    connections: {pool: 8}
    routing: {home: us-east-2, failover: [us-east-1]}
  - name: w2
    region: us-east-1
    arrivals: 25/s
    transactions:
      - {name: t1, reads: 2, writes: 0, statements: 1}
    keys: {space: 182}
    retry: {attempts: 6, base: 28ms, cap: 1s, jitter: equal}
    connections: {pool: 10}
    routing: {home: us-east-1, failover: [us-east-2]}
faults:
  - {id: f1, at: 6244ms, for: 10ms, disk: {role: journal, region: us-west-2, lose: true}, every: 450ms, count: 6}
  - {id: f2, at: 6287ms, for: 300ms, pause: {role: adjudicator-leader}}
  - {id: f3, at: 7370ms, for: 400ms, every: 800ms, count: 6, crash: {role: journal, region: us-west-2, shard: 0}}
  - {id: f4, at: 9570ms, for: 990ms, disk: {role: journal, region: us-west-2, shard: 0, stall: true}}
settings:
  adjudicator.promise-interval: 10ms
  adjudicator.keepalive-interval: 50ms
  adjudicator.lease: 800ms
  adjudicator.lead-margin: 5ms
  adjudicator.promise-timeout: 90ms
  query-processor.commit-timeout: 50ms
  query-processor.commit-retry-for: 500ms
  storage.replacement-time: 500ms
  membership.heartbeat: 100ms
  membership.detect: 500ms
  membership.vote-time: 200ms
  membership.stable-time: 2s
  clock.drift: 40ppm
  clock.disruption: 5ms
  adjudicator.election-timeout: 150ms..900ms
  network.tail: 'mix(99.9% 0ms, 0.1% uniform(50ms, 500ms))'
