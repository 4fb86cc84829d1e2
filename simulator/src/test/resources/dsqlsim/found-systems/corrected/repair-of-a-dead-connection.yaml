dsqlsim: 1
seed: 5303000030
duration: 36s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1}
workload:
  - {client: dsql-pgx@0.4.0, clients: {count: 12, think: exponential(500ms)}, connections: {pool: 30}, keys: {space: 100000}, name: app, region: us-east-1, transactions: {reads: 1, writes: 1}}
faults:
  - {at: 6s, for: 7s, zone-outage: us-east-1a}
