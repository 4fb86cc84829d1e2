# A replica takes a log over while its region is out; when that is back the leader has its quorum, and did not notice.
dsqlsim: 1
name: followed-while-evicted
duration: 20s
warmup: 1s
seed: 966397
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 2
  partitions: 2
workload:
  - name: w1
    region: us-east-2
    arrivals: 50/s
    transactions:
      - {name: t1, reads: 2, writes: 2, statements: 1, blind: true, for-update: 2, shards: 2}
      - {name: t2, reads: 2, writes: 2, statements: 1, for-update: 2, work: 'exponential(1ms)', shards: 2}
      - {name: t3, reads: 1, writes: 2, statements: 3, for-update: 1}
    keys: {space: 74}
    retry: {attempts: 7, base: 7ms, cap: 1s, jitter: none}
    connections: {pool: 22}
    routing: {home: us-east-2, failover: [us-east-1]}
faults:
  - id: f1
    at: 1500ms
    for: 10500ms
    impair: {between: [[us-east-1, us-east-2, us-west-2], [us-east-1, us-east-2, us-west-2]], jitter: 'mix(98% 0ms, 2% uniform(1ms, 55ms))', duplicate: 30%, loss: 10%, datagrams: true}
  - {id: f2, at: 2685ms, for: 955ms, partition: {isolate: [us-east-1]}}
  - {id: f3, at: 3942ms, for: 10ms, disk: {role: journal, region: us-west-2, lose: true}, every: 720ms, count: 2}
  - {id: f4, at: 3960ms, for: 10ms, crash: {role: journal, region: us-west-2}}
  - {id: f5, at: 4114ms, for: 14ms, pause: {role: adjudicator}, every: 350ms, count: 12}
  - {id: f6, at: 4173ms, for: 641ms, partition: {isolate: [us-east-1]}}
  - {id: f7, at: 5218ms, crash: {role: journal, region: us-west-2, shard: 0}}
  - id: f8
    at: 9000ms
    for: 40ms
    every: 150ms
    count: 12
    pause:
      - {role: journal, region: us-east-2, shard: 0}
      - {role: crossbar, region: us-east-2}
settings:
  adjudicator.promise-interval: 10ms
  adjudicator.keepalive-interval: 50ms
  adjudicator.lease: 800ms
  adjudicator.leader-placement: us-east-1
  adjudicator.election-time: 1ms
  adjudicator.lead-margin: 0ms
  adjudicator.vote-time: 1ms
  query-processor.binding: transaction
  crossbar.hop: 'exponential(1ms)'
  storage.apply-time: 0.2ms
  storage.replacement-time: 500ms
  membership.heartbeat: 50ms
  membership.detect: 500ms
  membership.vote-time: 50ms
  membership.stable-time: 500ms
  control-plane.refuse-after: 1s
  clock.sync-interval: 200ms
