dsqlsim: 1
name: storage-away
duration: 16s
seed: 1
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1, partitions: 1}
workload:
  - {name: w1, arrivals: 20/s, transactions: [{reads: 1, writes: 1}], keys: {space: 50}, timeout: 300ms}
faults:
  - {id: away, at: 2s, for: 7s, crash: {role: storage}}
settings: {adjudicator.promise-interval: 5ms, journal.retention: 1s, storage.replacement-time: 500ms}
