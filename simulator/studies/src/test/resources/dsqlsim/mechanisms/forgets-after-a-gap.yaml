dsqlsim: 1
name: forgets-after-a-gap
question: A crossbar that was cut off reads journals again that have dropped some; does it still know when it forgets the rest?
duration: 10s
seed: 1019212
topology:
  architecture: dsql-single-region
  regions: [us-east-1]
  shards: 3
  partitions: 2
workload:
  - name: w1
    region: us-east-1
    arrivals: 7/s
    transactions:
      - {name: t1, reads: 0, writes: 1, statements: 1}
      - {name: t2, reads: 3, writes: 3, statements: 3, blind: true, shards: 3}
    keys: {space: 40, distribution: hotspot, hot-share: 95%, hot-keys: 1}
    retry: {attempts: 7, base: 7ms, cap: 1s, jitter: decorrelated}
    timeout: 1351ms
    connections: {pool: 27}
  - name: w2
    region: us-east-1
    arrivals: 7/s
    transactions:
      - {name: t1, reads: 3, writes: 1, statements: 3, work: 'exponential(13ms)'}
      - {name: t2, reads: 1, writes: 2, statements: 3, for-update: 1, shards: 2}
    keys: {space: 40, distribution: hotspot, hot-share: 95%, hot-keys: 1}
    retry: {attempts: 7, base: 37ms, cap: 1s, jitter: full}
    timeout: 1301ms
    connections: {pool: 19}
faults:
  - {id: f1, at: 5255ms, for: 2972ms, partition: {isolate: [us-east-1c]}}
  - {id: f2, at: 6490ms, for: 680ms, partition: {isolate: [us-east-1b], direction: outbound}}
settings:
  adjudicator.promise-interval: 10ms
  adjudicator.keepalive-interval: 10ms
  adjudicator.lease-renewal: 20ms
  adjudicator.election-timeout: 100ms..200ms
  adjudicator.election-time: 20ms
  adjudicator.lead: 2ms
  query-processor.read-give-up: 1s
  query-processor.write-time: 0ms
  storage.replacement-time: 2s
  journal.retention: 1500ms
  storage.retention: 1s
  adjudicator.conflict-window: 3s
  limits.transaction-age: 1500ms
  query-processor.commit-retry-for: 900ms
