dsqlsim: 1
seed: 1801000109
duration: 47s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], shards: 1}
workload:
  - {arrivals: 18/s, connections: {pool: 30}, keys: {space: 100000}, name: app, region: us-east-2, routing: {failover: [us-east-1]}, timeout: 3s, transactions: {reads: 1, writes: 1}}
faults:
  - {at: 7s, region-outage: us-east-2}
  - {at: 17s, for: 6s, impair: {between: [us-east-1a, us-east-1b], delay: 100ms}}
