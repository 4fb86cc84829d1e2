# A leader outlives its lease in an isolated zone, and a standby replaces it. Later, commits continue while no snapshot advances.
dsqlsim: 1
name: isolated-leader
duration: 3s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 2}
workload:
  - {name: orders, arrivals: 100/s, transactions: {writes: 2, blind: true}, keys: {space: 1000}}
faults:
  - {at: 500ms, for: 500ms, partition: {isolate: [us-east-1a]}}
  - {at: 2s, for: 300ms, crash: {role: storage, region: us-east-1}}
