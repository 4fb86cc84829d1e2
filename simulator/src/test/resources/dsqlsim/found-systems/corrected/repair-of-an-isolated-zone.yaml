dsqlsim: 1
seed: 1704000165
duration: 36s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], shards: 1}
workload:
  - {clients: {count: 18, think: exponential(500ms)}, keys: {space: 100000}, name: app, region: us-east-1, transactions: {reads: 1, writes: 1}}
  - {arrivals: 30/s, client: [dsql-jdbc, hikaricp], keys: {space: 100000}, name: remote, region: us-east-2, timeout: 5s, transactions: {reads: 1, writes: 1}}
faults:
  - {at: 6s, for: 8s, partition: {isolate: [us-east-1b]}}
