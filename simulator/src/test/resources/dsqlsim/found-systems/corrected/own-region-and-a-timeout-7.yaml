dsqlsim: 1
seed: 1801000253
duration: 50s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], shards: 1}
workload:
  - {clients: {count: 6, think: exponential(500ms)}, keys: {space: 100000}, name: app, region: us-east-2, routing: {failover: [us-east-1]}, timeout: 3s, transactions: {reads: 1, writes: 2, work: 20ms}}
faults:
  - {at: 6s, region-outage: us-east-2}
  - {at: 20s, for: 5s, impair: {between: [us-east-1a, us-east-1b], loss: 2%}}
