dsqlsim: 1
seed: 1801000036
duration: 47s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], shards: 1}
workload:
  - {arrivals: 18/s, client: dsql-node-postgres, connections: {pool: 30}, keys: {space: 100}, name: app, region: us-east-2, routing: {failover: [us-east-1]}, timeout: 3s, transactions: [{name: order, reads: 1, writes: 1}, {name: lookup, reads: 2}]}
faults:
  - {at: 5s, region-outage: us-east-2}
  - {at: 17s, impair: {between: [us-east-1c, us-east-1a], delay: 100ms}}
