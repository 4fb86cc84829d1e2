dsqlsim: 1
seed: 1704000355
duration: 51s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], shards: 1}
workload:
  - {arrivals: 24/s, keys: {space: 100000}, name: app, region: us-east-2, routing: {failover: [us-east-1]}, timeout: 3s, transactions: {reads: 1, writes: 1}}
faults:
  - {at: 6s, region-outage: us-east-2}
  - {at: 21s, slow: {role: query-processor, zone: us-east-1c, factor: x10}}
