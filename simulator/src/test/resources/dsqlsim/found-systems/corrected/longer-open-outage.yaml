dsqlsim: 1
duration: 200s
topology: {architecture: aurora-multi-az, regions: [eu-west-1]}
workload: [{name: app, arrivals: 20/s, transactions: {reads: 1, writes: 1}, timeout: 2s, application: external}]
faults: [{at: 10s, for: 30s, region-outage: eu-west-1}, {at: 180s, region-outage: eu-west-1}]
