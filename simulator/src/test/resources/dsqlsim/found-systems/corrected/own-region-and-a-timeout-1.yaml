dsqlsim: 1
seed: 1704000013
duration: 54s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], shards: 1}
workload:
  - {client: dsql-pgx@0.4.0, clients: {count: 6, think: exponential(500ms)}, keys: {space: 100000}, name: app, region: us-east-2, routing: {failover: [us-east-1]}, timeout: 3s, transactions: [{name: order, reads: 1, writes: 1}, {name: lookup, reads: 2}]}
faults:
  - {at: 9s, region-outage: us-east-2}
  - {at: 24s, for: 6s, crash: {role: storage, zone: us-east-1a}}
