dsqlsim: 1
duration: 1381s
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
settings: {compare.decision-time: 603s, aurora-global.headless: on, aurora-global.failover-time: 30s, aurora.instance-creation: 138s}
workload:
  - {name: orders, region: us-east-2, arrivals: 1/s, transactions: {reads: 1, writes: 1}, timeout: 2s,
     connections: {pool: 4}, routing: {home: us-east-1, failover: [us-east-2]}}
faults: [{at: 70s, for: 1161s, region-outage: us-east-1}]
risk: [{region-outage: us-east-1, per-year: 0.1, for: 1161s}]
operations: [{at: 673s, failover: {to: us-east-2}}]
