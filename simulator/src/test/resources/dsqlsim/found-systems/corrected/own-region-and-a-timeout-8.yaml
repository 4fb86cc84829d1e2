dsqlsim: 1
seed: 1801000328
duration: 47s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], shards: 1}
workload:
  - {clients: {count: 18, think: exponential(500ms)}, keys: {space: 100}, name: app, region: us-east-2, routing: {failover: [us-east-1]}, timeout: 3s, transactions: {reads: 1, writes: 2, work: 20ms}}
faults:
  - {at: 5s, region-outage: us-east-2}
  - {at: 17s, impair: {between: [us-east-1c, us-east-1a], delay: 2ms}}
