dsqlsim: 1
topology: {architecture: dsql-single-region, regions: [eu-west-1]}
workload: [{name: a, arrivals: 8/s, transactions: {writes: 1}, timeout: 2s}]
duration: 60s
faults: [{at: 6s, for: 9s, region-outage: eu-west-1}, {at: 55s, region-outage: eu-west-1}]
