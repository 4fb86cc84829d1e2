dsqlsim: 1
name: internal-error-134
duration: 16s
warmup: 1s
seed: 717240
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 2
  partitions: 1
isolation: serializable
workload:
  - name: w1
    region: us-east-1
    arrivals: 25/s
    transactions:
      - {name: t1, reads: 0, writes: 3, statements: 3, work: 'exponential(36ms)'}
      - {name: t2, reads: 1, writes: 1, statements: 2}
      - {name: t3, reads: 2, writes: 0, statements: 1}
    keys: {space: 81, distribution: zipf, skew: 0.9}
    retry: none
    timeout: 1322ms
    connections: {pool: 9}
  - name: w2
    region: us-east-2
    clients: {count: 3, think: 80ms}
    transactions:
      - {name: t1, reads: 3, writes: 2, statements: 3, blind: true, work: 'exponential(2ms)', shards: 2}
      - {name: t2, reads: 3, writes: 3, statements: 3}
    keys: {space: 81, distribution: zipf, skew: 0.9}
    retry: {attempts: 7, base: 10ms, cap: 1s, jitter: decorrelated, unknown: retry}
    connections: {pool: 16}
    routing: {home: us-east-2, failover: [us-east-1]}
faults:
  - id: f1
    at: 1630ms
    for: 400ms
    every: 630ms
    count: 10
    pause: {role: adjudicator-standby, region: us-east-1, shard: 0}
  - {id: f2, at: 2160ms, for: 130ms, every: 280ms, count: 12, partition: {isolate: [{role: query-processor}]}}
  - {id: f3, at: 2460ms, for: 2070ms, partition: {isolate: [us-east-2]}}
  - {id: f4, at: 5080ms, for: 50ms, partition: {isolate: [us-east-2]}}
  - {id: f5, at: 6650ms, for: 20ms, partition: {between: [us-west-2, us-east-2], direction: outbound}}
settings:
  adjudicator.promise-interval: 20ms
  adjudicator.keepalive-interval: 50ms
  adjudicator.election-timeout: 200ms..300ms
  adjudicator.leader-placement: us-east-2
  adjudicator.lead: 40ms
  query-processor.busy-wait: 500us
  journal.catch-up-rate: x20
  storage.replacement-time: 2s
  membership.heartbeat: 200ms
  membership.detect: 500ms
  membership.vote-time: 10ms
  membership.stable-time: 1s
  faults.planted-bug: none
