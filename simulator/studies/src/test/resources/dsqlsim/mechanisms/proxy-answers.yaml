dsqlsim: 1
name: proxy-answers
duration: 12s
warmup: 1s
seed: 922131
topology:
  architecture: dsql-single-region
  regions: [us-east-1]
  shards: 1
  partitions: 1
workload:
  - name: w1
    region: us-east-1
    arrivals: 50/s
    transactions:
      - {name: t1, reads: 2, writes: 1, statements: 2, blind: true}
      - {name: t2, reads: 1, writes: 1, statements: 2}
      - {name: t3, reads: 0, writes: 1, statements: 1, work: 'exponential(32ms)'}
    keys: {space: 30}
    retry: {attempts: 8, base: 49ms, cap: 1s, jitter: none, unknown: retry}
    connections: {pool: 5}
faults:
  - {id: f1, at: 1755ms, for: 2556ms, zone-outage: us-east-1a}
  - {id: f2, at: 3953ms, for: 2556ms, zone-outage: us-east-1b}
  - {id: f3, at: 5670ms, for: 2830ms, partition: {between: [us-east-1c, us-east-1b], direction: inbound}}
  - {id: f4, at: 6151ms, for: 2349ms, zone-outage: us-east-1c}
settings:
  adjudicator.promise-interval: 20ms
  adjudicator.keepalive-interval: 10ms
  adjudicator.lease-renewal: 10ms
  adjudicator.election-time: 1ms
  adjudicator.lead: 0ms
  adjudicator.lead-margin: 0ms
  query-processor.busy-wait: 5ms
  query-processor.binding: transaction
  crossbar.hop: 'lognormal(p50 0.3ms, p99 15ms)'
  storage.replacement-time: 100ms
