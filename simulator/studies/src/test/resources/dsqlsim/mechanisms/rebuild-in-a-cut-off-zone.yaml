dsqlsim: 1
name: rebuild-in-a-cut-off-zone
duration: 6s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1}
workload:
  - {name: virginia, region: us-east-1, arrivals: 20/s, timeout: 500ms, transactions: {reads: 2, writes: 2}}
settings: {adjudicator.promise-interval: 5ms, storage.replacement-time: 1s}
faults:
  - {at: 1s, for: 3s, partition: {isolate: [us-east-1b]}}
  - {at: 1500ms, disk: {role: storage, zone: us-east-1b, lose: true}}
