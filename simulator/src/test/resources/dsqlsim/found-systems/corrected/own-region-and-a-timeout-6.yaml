dsqlsim: 1
seed: 1801000163
duration: 46s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], shards: 1}
workload:
  - {arrivals: 18/s, connections: {pool: 30}, keys: {space: 100000}, name: app, region: us-east-2, routing: {failover: [us-east-1]}, timeout: 3s, transactions: [{name: order, reads: 1, writes: 1}, {name: lookup, reads: 2}]}
faults:
  - {at: 5s, region-outage: us-east-2}
  - {at: 16s, for: 8s, impair: {isolate: [us-east-1b], loss: 2%}}
