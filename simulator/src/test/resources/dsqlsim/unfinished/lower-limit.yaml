dsqlsim: 1
duration: 40s
topology: {architecture: aurora-multi-az, regions: [us-east-1]}
settings: {backup.restore-time: 1m, backup.repoint: 5s, backup.data-size: 1MB}
workload: [{arrivals: 5/s, transactions: {writes: 1}, timeout: 2s}]
operations: [{at: 20s, restore: {from: backup}}]
expect: [lost > 0]
