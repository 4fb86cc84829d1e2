# Requests on a slow query processor end long after its drain.
dsqlsim: 1
seed: 27015000038
duration: 39s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], shards: 2}
workload:
  - {clients: {count: 18, think: exponential(500ms)}, keys: {space: 100}, name: app, region: us-east-1, transactions: {reads: 1, writes: 1}}
faults:
  - {at: 9s, slow: {role: query-processor, zone: us-east-1b, factor: x10000}}
