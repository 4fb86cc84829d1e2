# Crossbars restart among late datagrams, and replicas have dropped different parts of their logs: an entry was skipped, and nobody told.
dsqlsim: 1
name: fetched-in-an-earlier-life
duration: 20s
warmup: 1s
seed: 576796
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 2
  partitions: 1
workload:
  - name: w1
    region: us-east-2
    arrivals: 10/s
    transactions:
      - {name: t1, reads: 0, writes: 1, statements: 1, blind: true}
      - {name: t2, reads: 2, writes: 2, statements: 1, blind: true}
      - {name: t3, reads: 0, writes: 3, statements: 1, work: 'exponential(45ms)', shards: 2}
    keys: {space: 53}
    retry: {attempts: 3, base: 14ms, cap: 1s, jitter: none}
    timeout: 243ms
    connections: {pool: 14}
    routing: {home: us-east-2, failover: [us-east-1]}
faults:
  - id: f1
    at: 1500ms
    for: 10500ms
    impair: {between: [[us-east-1, us-east-2, us-west-2], [us-east-1, us-east-2, us-west-2]], jitter: 'mix(71% 0ms, 29% uniform(1ms, 889ms))', duplicate: 30%, loss: 10%, datagrams: true}
  - {id: f2, at: 2391ms, for: 1578ms, crash: {role: crossbar, region: us-east-1}}
settings:
  adjudicator.promise-interval: 10ms
  adjudicator.keepalive-interval: 50ms
  adjudicator.election-timeout: 500ms..900ms
  adjudicator.takeover-timeout: 1s
  adjudicator.election-time: 20ms
  adjudicator.vote-time: 1ms
  adjudicator.check-time: 500us
  query-processor.commit-timeout: 150ms
  query-processor.read-give-up: 1s
  journal.head: remote
  crossbar.hop: 'exponential(1ms)'
  storage.replacement-time: 2s
  membership.heartbeat: 100ms
  membership.detect: 700ms
  membership.vote-time: 50ms
  membership.stable-time: 500ms
  clock.drift: 10ppm
  router.max-connections: 40
  limits.bytes: 4KiB
  journal.retention: 1500ms
  storage.retention: 2s
  adjudicator.conflict-window: 3s
  limits.transaction-age: 3s
  query-processor.commit-retry-for: 5s
  adjudicator.lease: 2s
