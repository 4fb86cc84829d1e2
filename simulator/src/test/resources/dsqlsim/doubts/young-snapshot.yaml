dsqlsim: 1
duration: 60s
topology: {architecture: dsql-single-region, regions: [us-east-1]}
workload: [{name: app, arrivals: 5/s, timeout: 2s, transactions: {reads: 1, writes: 1}}]
faults: [{at: 10s, for: 5s, region-outage: us-east-1}]
objectives: {rto: 30s}
