dsqlsim: 1
seed: 1704000131
duration: 52s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], shards: 1}
workload:
  - {arrivals: 30/s, connections: {pool: 12}, keys: {space: 100000}, name: app, region: us-east-2, routing: {failover: [us-east-1]}, timeout: 3s, transactions: {reads: 1, writes: 2, work: 20ms}}
faults:
  - {at: 9s, region-outage: us-east-2}
  - {at: 22s, for: 10s, crash: {role: storage, zone: us-east-1b}}
