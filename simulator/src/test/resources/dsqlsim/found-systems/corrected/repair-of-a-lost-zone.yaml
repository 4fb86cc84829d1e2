dsqlsim: 1
seed: 1704000170
duration: 43s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], shards: 1}
workload:
  - {clients: {count: 12, think: exponential(500ms)}, keys: {space: 100000}, name: app, region: us-east-1, routing: {failover: [us-east-2]}, transactions: {reads: 1, writes: 1}}
  - {arrivals: 30/s, connections: {pool: 12}, keys: {space: 100000}, name: remote, region: us-east-2, timeout: 2s, transactions: {reads: 1, writes: 1}}
faults:
  - {at: 5s, for: 14s, zone-outage: us-east-1a}
