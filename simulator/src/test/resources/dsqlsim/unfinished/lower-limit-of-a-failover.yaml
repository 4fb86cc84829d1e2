dsqlsim: 1
duration: 40s
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
settings: {aurora-global.lag: 2s}
workload: [{region: us-east-2, arrivals: 5/s, transactions: {writes: 1}, timeout: 2s, routing: {home: us-east-1, failover: [us-east-2]}}]
faults: [{at: 10s, region-outage: us-east-1}]
monitoring: [{name: m, region: us-east-2, watches: us-east-1, probe: read, every: 1m, alarm: {period: 1m, breaching: 1 of 1}, reaction: 30s, action: {failover: {to: us-east-2}}}]
expect: [lost > 0]
