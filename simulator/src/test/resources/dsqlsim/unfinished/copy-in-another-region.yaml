dsqlsim: 1
duration: 80s
topology: {architecture: dsql-single-region, regions: [us-east-1, us-east-2]}
settings: {backup.restore-time: 1m, backup.repoint: 5s, backup.data-size: 1MB, adjudicator.promise-interval: 50ms, backup.copy-to: us-east-2, backup.every: 1h}
workload: [{region: us-east-2, arrivals: 5/s, transactions: {writes: 1}, timeout: 2s}]
faults: [{at: 10s, region-outage: us-east-1}]
operations: [{at: 40s, restore: {to: us-east-2}}]
objectives: {rpo: 2h}
