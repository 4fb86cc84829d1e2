dsqlsim: 1
name: dead-storage
duration: 8s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 3}
workload:
  - {name: virginia, region: us-east-1, arrivals: 20/s, timeout: 500ms, transactions: {reads: 2, writes: 2}}
settings: {adjudicator.promise-interval: 5ms, storage.replace-after: 1s, storage.replacement-time: 1s}
faults:
  - {at: 1s, crash: {role: storage, zone: us-east-1a}}
  - {at: 2500ms, for: 2s, zone-outage: us-east-1a}
