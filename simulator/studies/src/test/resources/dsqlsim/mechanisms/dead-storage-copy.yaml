dsqlsim: 1
name: dead-storage-copy
duration: 8s
topology: {architecture: aurora-multi-az, regions: [us-east-1]}
workload:
  - {name: virginia, region: us-east-1, arrivals: 20/s, timeout: 500ms, transactions: {reads: 2, writes: 2}}
settings: {aurora.segment-repair: 2s}
faults:
  - {at: 1s, crash: {role: storage, zone: us-east-1c, pick: 0}}
  - {at: 2500ms, for: 2s, zone-outage: us-east-1c}
