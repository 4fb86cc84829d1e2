dsqlsim: 1
duration: 40s
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
settings: {aurora-global.lag: 2s, aurora-global.failover-time: 2m}
workload: [{region: us-east-2, arrivals: 5/s, transactions: {writes: 1}, timeout: 2s, routing: {home: us-east-1, failover: [us-east-2]}}]
faults: [{at: 10s, partition: {isolate: [us-east-1]}}, {at: 20s, failover: {to: us-east-2, decision-time: 0s}}]
expect: [lost == 0]
