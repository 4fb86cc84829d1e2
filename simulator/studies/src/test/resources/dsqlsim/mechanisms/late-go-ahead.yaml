dsqlsim: 1
name: late-go-ahead
question: A superseded leader hears that a transaction was decided for which its successor had voted; is anything wrong?
duration: 6s
warmup: 1s
seed: 1005194
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 2
  partitions: 1
workload:
  - name: w1
    region: us-east-1
    arrivals: 25/s
    transactions:
      - {name: t1, reads: 3, writes: 2, statements: 2, blind: true, shards: 2}
      - {name: t2, reads: 2, writes: 0, statements: 1, work: 'exponential(3ms)'}
      - {name: t3, reads: 1, writes: 2, statements: 2, work: 'exponential(1ms)', shards: 2}
    keys: {space: 68, distribution: zipf, skew: 0.9}
    retry: none
    timeout: 307ms
    connections: {pool: 54}
  - name: w2
    region: us-east-2
    arrivals: 25/s
    transactions:
      - {name: t1, reads: 0, writes: 1, statements: 1}
      - {name: t2, reads: 2, writes: 2, statements: 3, for-update: 2}
    keys: {space: 68, distribution: zipf, skew: 0.9}
    retry: {attempts: 2, base: 19ms, cap: 1s, jitter: full, unknown: retry}
    connections: {pool: 24}
    routing: {home: us-east-2, failover: [us-east-1]}
faults:
  - {id: f5, at: 4454ms, for: 360ms, pause: {role: adjudicator-leader}, every: 540ms, count: 12}
settings:
  adjudicator.promise-interval: 50ms
  adjudicator.keepalive-interval: 50ms
  adjudicator.election-time: 20ms
  adjudicator.lead-margin: 0ms
  adjudicator.promise-timeout: 60ms
  adjudicator.vote-time: 1ms
  query-processor.read-timeout: 200ms
  query-processor.binding: transaction
  query-processor.write-time: 'exponential(2ms)'
  storage.apply-time: 0.2ms
  storage.replacement-time: 2s
  membership.heartbeat: 50ms
  membership.detect: 500ms
  membership.vote-time: 10ms
  membership.stable-time: 500ms
  control-plane.refuse-after: 2s
