# A rebuilding replica falls behind the retention before it serves (StorageReplica.serve).
dsqlsim: 1
name: left-behind-in-catch-up
duration: 17s
seed: 2706
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1, partitions: 1}
workload:
  - {name: w0, region: us-east-1, arrivals: 80/s, transactions: {reads: 1, writes: 2}, keys: {space: 5000, table: t}, timeout: 2s}
faults:
  - {at: 4000ms, for: 100ms, disk: {role: storage, zone: us-east-1b, lose: true}}
  - {at: 4241ms, for: 3470ms, partition: {isolate: [{role: storage, zone: us-east-1b}]}}
settings:
  adjudicator.promise-interval: 20ms
  journal.retention: 500ms
  storage.replacement-time: 100ms
  journal.catch-up-rate: x1.5
