dsqlsim: 1
name: explored-11
duration: 12s
warmup: 1s
seed: 107588
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 1
  partitions: 2
isolation: serializable
workload:
  - name: w1
    region: us-east-2
    arrivals: 50/s
    transactions:
      - {name: t1, reads: 2, writes: 1, statements: 1}
      - {name: t2, reads: 0, writes: 1, statements: 1, blind: true}
      - {name: t3, reads: 1, writes: 3, statements: 1}
    keys: {space: 10}
    retry: none
    timeout: 3628ms
    connections: {pool: 39}
faults:
  - {id: f1, at: 1980ms, for: 110ms, impair: {isolate: [us-east-2], delay: 3ms}}
  - {id: f2, at: 2840ms, for: 880ms, slow: {role: storage, region: us-east-2, share: 50%, factor: x6}}
  - id: f3
    at: 3980ms
    for: 20ms
    crash:
      - {role: adjudicator-leader, region: us-east-2, shard: 0}
      - {role: storage, region: us-east-2}
settings:
  adjudicator.promise-interval: 10ms
  adjudicator.keepalive-interval: 50ms
  adjudicator.lease-renewal: 80ms
  adjudicator.takeover-timeout: never
  adjudicator.election-time: 1ms
  adjudicator.promise-timeout: 60ms
  clock.bound: 500us
  query-processor.commit-retry-for: 2s
  query-processor.busy-wait: 5ms
  journal.persist: 0.3ms
  storage.replacement-time: 500ms
  membership.heartbeat: 50ms
  membership.detect: 700ms
  membership.vote-time: 10ms
  membership.stable-time: 2s
  control-plane.refuse-after: 2s

