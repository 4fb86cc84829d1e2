dsqlsim: 1
name: stream-before-the-news
question: A region that was voted out is back, and part of its storage hears what was committed before it hears the vote; who is shown it?
duration: 8s
seed: 769283
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 4
  partitions: 2
isolation: serializable
workload:
  - name: w1
    region: us-east-1
    clients: {count: 2, think: 80ms}
    transactions:
      - {name: t1, reads: 0, writes: 1, statements: 1}
      - {name: t2, reads: 2, writes: 3, statements: 3, shards: 3}
      - {name: t3, reads: 1, writes: 1, statements: 1, for-update: 1}
    keys: {space: 197, distribution: zipf, skew: 0.9}
    retry: {attempts: 2, base: 1ms, cap: 1s, jitter: equal, unknown: retry}
    timeout: 137ms
    connections: {pool: 47}
  - name: w2
    region: us-east-2
    clients: {count: 4, think: 80ms}
    transactions:
      - {name: t1, reads: 0, writes: 2, statements: 2, work: 'exponential(16ms)'}
    keys: {space: 197, distribution: zipf, skew: 0.9}
    retry: {attempts: 2, base: 2ms, cap: 1s, jitter: equal}
    timeout: 406ms
    connections: {pool: 24}
    routing: {home: us-east-2, failover: [us-east-1]}
faults:
  - {id: f1, at: 3237ms, for: 2863ms, partition: {isolate: [us-east-1]}}
  - {id: f2, at: 5070ms, for: 1190ms, partition: {isolate: [{role: storage}]}}
settings:
  adjudicator.promise-interval: 50ms
  adjudicator.keepalive-interval: 50ms
  adjudicator.election-time: 1ms
  adjudicator.election-trigger: lease
  adjudicator.promise-timeout: 60ms
  adjudicator.vote-time: 'exponential(5ms)'
  query-processor.commit-retry-for: 5s
  query-processor.busy-wait: 500us
  query-processor.binding: transaction
  crossbar.hop: 'lognormal(p50 0.3ms, p99 15ms)'
  storage.replacement-time: 500ms
  membership.heartbeat: 50ms
  membership.detect: 500ms
  membership.vote-time: 200ms
  membership.stable-time: 500ms
  network.heartbeats: apart
