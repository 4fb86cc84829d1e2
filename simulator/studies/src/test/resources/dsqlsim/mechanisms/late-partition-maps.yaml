dsqlsim: 1
name: late-partition-maps
question: Are partition maps harmless that arrive late, twice and out of order?
duration: 9s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1, partitions: 1}
workload:
  - {name: orders, arrivals: 50/s, transactions: {reads: 3, writes: 1}, keys: {space: 200}}
operations:
  - {at: 1s, split: {partition: 0}}
  - {at: 1s, split: {partition: 0}}
  - {at: 1s, split: {partition: 0}}
  - {at: 1s, split: {partition: 0}}
  - {at: 4500ms, split: {partition: 1}}
faults:
  # The first split is slow, and the others have to wait for it.
  - {id: first, at: 1001ms, for: 700ms, pause: {role: storage, partition: 1}}
  - id: late
    at: 900ms
    for: 3s
    impair:
      between: [{role: control-plane}, [{role: storage}, {role: query-processor}]]
      jitter: mix(50% 0ms, 50% uniform(1ms, 1s))
      duplicate: 50%
      datagrams: true
  # One zone misses every request of the last split.
  - id: requests
    at: 4400ms
    for: 600ms
    impair: {between: [{role: storage, zone: us-east-1c}, {role: control-plane}], loss: 100%, datagrams: true}
  # The query processors keep the map from before that split.
  - id: stale
    at: 4400ms
    for: 1s
    impair: {between: [{role: query-processor}, {role: control-plane}], loss: 100%, datagrams: true}
settings: {storage.split-restore-time: 0ms, storage.split-snapshot-age: 0ms, adjudicator.promise-interval: 10ms}
