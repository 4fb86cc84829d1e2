# Weighted DNS has connected the whole pool of w1 to the region that fails. Its clients have no timeout.
dsqlsim: 1
name: pool-connected-to-the-lost-region
duration: 20s
warmup: 1s
seed: 592155
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 4
  partitions: 2
workload:
  - name: w1
    region: us-east-1
    arrivals: 25/s
    transactions:
      - {name: t1, reads: 1, writes: 3, statements: 3, work: exponential(4ms), shards: 3}
      - {name: t2, reads: 1, writes: 3, statements: 3, shards: 3}
    keys: {space: 120, distribution: zipf, skew: 0.9}
    retry: {attempts: 7, base: 25ms, cap: 1s, jitter: none}
    connections: {pool: 5}
    routing: {by: dns, policy: weighted, weights: {us-east-1: 10, us-east-2: 255}}
  - name: w2
    region: us-east-2
    clients: {count: 5, think: 80ms}
    transactions:
      - {name: t1, reads: 1, writes: 3, statements: 1}
      - {name: t2, reads: 2, writes: 3, statements: 3, blind: true}
      - {name: t3, reads: 2, writes: 0, statements: 2, for-update: 1}
    keys: {space: 120, distribution: zipf, skew: 0.9}
    retry: {attempts: 7, base: 6ms, cap: 1s, jitter: none, unknown: retry}
    connections: {pool: 6}
    routing: {home: us-east-2, failover: [us-east-1]}
faults:
  - {id: f1, at: 1500ms, for: 10500ms, region-outage: us-east-2}
settings:
  adjudicator.promise-interval: 50ms
  adjudicator.keepalive-interval: 50ms
  adjudicator.election-timeout: 100ms..200ms
  adjudicator.takeover-timeout: 1s
  adjudicator.promise-timeout: 60ms
  query-processor.commit-timeout: 1s
  query-processor.read-timeout: 200ms
  query-processor.read-give-up: 1s
  journal.catch-up-rate: x20
  storage.replacement-time: 2s
  bulk.threshold: 2
  query-processor.row-time: 500us
  storage.write-rate: 5000/s
  membership.heartbeat: 100ms
  membership.detect: 500ms
  membership.vote-time: 200ms
  membership.stable-time: 500ms
  clock.drift: 40ppm
  routing.dns-ttl: 100ms
  route53.interval: 300ms
  route53.checkers: 3
  route53.connect-timeout: 500ms
  route53.response-timeout: 500ms
