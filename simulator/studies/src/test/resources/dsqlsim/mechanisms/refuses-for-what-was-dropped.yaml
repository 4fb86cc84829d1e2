dsqlsim: 1
name: refuses-for-what-was-dropped
question: What a transaction conflicts with is decided and has been dropped from the leader's log; may it be refused?
duration: 6s
seed: 985458
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 2
  partitions: 2
workload:
  - name: w1
    region: us-east-1
    arrivals: 25/s
    transactions:
      - {name: t1, reads: 0, writes: 2, statements: 2, shards: 2}
      - {name: t2, reads: 0, writes: 3, statements: 2}
    keys: {space: 92, distribution: zipf, skew: 0.9}
    retry: {attempts: 5, base: 39ms, cap: 1s, jitter: decorrelated}
    connections: {pool: 17}
    routing: {home: us-east-1, failover: [us-east-2]}
  - name: w2
    region: us-east-2
    arrivals: 25/s
    transactions:
      - {name: t1, reads: 1, writes: 3, statements: 1}
      - {name: t2, reads: 1, writes: 0, statements: 1}
      - {name: t3, reads: 1, writes: 2, statements: 1, work: 'exponential(2ms)', shards: 2}
    keys: {space: 92, distribution: zipf, skew: 0.9}
    retry: none
    timeout: 2498ms
    connections: {pool: 21}
    routing: {home: us-east-2, failover: [us-east-1]}
faults:
  - id: f1
    at: 1500ms
    for: 10500ms
    impair: {isolate: [{role: query-processor}], jitter: 'exponential(9ms)', duplicate: 20%, datagrams: true}
  - {id: f3, at: 2599ms, for: 570ms, every: 1632ms, count: 6, pause: {role: adjudicator-leader, shard: 0}}
settings:
  adjudicator.promise-interval: 50ms
  adjudicator.keepalive-interval: 50ms
  adjudicator.lease: 1500ms
  adjudicator.leader-placement: us-east-1
  adjudicator.promise-timeout: 60ms
  query-processor.busy-wait: 5ms
  query-processor.read-give-up: 1s
  query-processor.capacity: 4
  crossbar.hop: 'lognormal(p50 0.3ms, p99 15ms)'
  storage.replacement-time: 2s
  membership.heartbeat: 50ms
  membership.detect: 1s
  membership.vote-time: 200ms
  membership.stable-time: 1s
  journal.retention: 1s
  adjudicator.conflict-window: 2s
  query-processor.commit-retry-for: 900ms
  adjudicator.election-timeout: 150ms..900ms
  adjudicator.election-time: 50ms
  query-processor.commit-timeout: 1s
