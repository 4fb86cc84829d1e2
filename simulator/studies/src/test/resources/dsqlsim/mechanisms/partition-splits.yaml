dsqlsim: 1
name: partition-splits
question: Do queued splits end, with reads waiting at the old owners, a lagging new replica and a control plane that crashes?
duration: 10s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1, partitions: 1}
workload:
  - {name: orders, arrivals: 50/s, transactions: {reads: 3, writes: 1}, keys: {space: 200}}
operations:
  - {at: 1s, split: {partition: 0}}
  - {at: 1s, split: {partition: 1}}
  - {at: 1s, split: {partition: 0}}
  - {at: 3s, split: {partition: 2}}
  - {at: 4s, add-replica: {partition: 4, zone: us-east-1a}}
faults:
  # Reads wait at the old owners in this zone while the first map is published.
  - {id: stream, at: 1250ms, for: 100ms, pause: {role: crossbar, zone: us-east-1a}}
  # The added replica lags when its progress is first heard of.
  - {id: stream-again, at: 4150ms, for: 1450ms, pause: {role: crossbar, zone: us-east-1a}}
  - id: progress
    at: 4050ms
    for: 1300ms
    impair: {between: [{role: storage}, {role: control-plane}], loss: 100%, datagrams: true}
  # The query processors of one zone miss the map with that replica, and the control plane forgets that they did.
  - id: maps
    at: 5s
    for: 950ms
    impair: {between: [{role: query-processor, zone: us-east-1b}, {role: control-plane}], loss: 100%, datagrams: true}
  - {id: coordinator, at: 5900ms, for: 100ms, crash: {role: control-plane}}
settings: {storage.split-restore-time: 250ms, storage.split-snapshot-age: 200ms, adjudicator.promise-interval: 10ms}
