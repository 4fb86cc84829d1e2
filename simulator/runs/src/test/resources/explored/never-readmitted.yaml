dsqlsim: 1
name: liveness-57
duration: 26s
warmup: 1s
seed: 837455
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 1
  partitions: 2
workload:
  - name: w1
    region: us-east-1
    arrivals: 50/s
    transactions:
      - {name: t1, reads: 0, writes: 1, statements: 1}
    keys: {space: 27}
    retry: {attempts: 7, base: 6ms, cap: 1s, jitter: equal, unknown: retry}
    connections: {pool: 33}
faults:
  - id: f1
    at: 2620ms
    for: 2520ms
    impair: {isolate: [us-east-1], loss: 20%, duplicate: 10%, jitter: 'exponential(16ms)', datagrams: true, share: 50%}
  - {id: f2, at: 8310ms, for: 350ms, every: 710ms, count: 5, impair: {isolate: [us-east-1], loss: 50%}}
settings:
  adjudicator.promise-interval: 50ms
  adjudicator.keepalive-interval: 50ms
  adjudicator.lease-renewal: 20ms
  adjudicator.leader-placement: us-east-2
  adjudicator.takeover-timeout: never
  adjudicator.lead-margin: 0ms
  journal.catch-up-rate: x20
  crossbar.hop: 'exponential(1ms)'
  storage.replacement-time: 2s
  membership.heartbeat: 50ms
  membership.detect: 500ms
  membership.vote-time: 50ms
  membership.stable-time: 500ms
