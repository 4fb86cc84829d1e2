dsqlsim: 1
name: split-record-dropped
question: Two crossbars and a standby miss a split, and the journal drops its record. Do they follow the new journal when they return?
duration: 7s
topology: {regions: [us-east-1], shards: 1, partitions: 1}
workload:
  - {name: app, arrivals: 100/s, keys: {space: 200}, transactions: {reads: 1, writes: 1}, timeout: 1s}
settings:
  adjudicator.promise-interval: 10ms
  adjudicator.conflict-window: 500ms
  journal.retention: 500ms
  storage.replacement-time: 200ms
operations:
  - {at: 300ms, split: {shard: 0}}
faults:
  - {id: crossbar-restarts, at: 200ms, for: 2s, crash: {role: crossbar, zone: us-east-1b}}
  - {id: crossbar-falls-behind, at: 200ms, for: 2s, partition: {between: [[{role: crossbar, zone: us-east-1c}], [{role: journal}]]}}
  - {id: standby-restarts, at: 200ms, for: 2s, crash: {role: adjudicator, shard: 0, zone: us-east-1b}}
  - {id: parent-crashes, at: 3s, for: 500ms, crash: {role: adjudicator-leader, shard: 0}}
