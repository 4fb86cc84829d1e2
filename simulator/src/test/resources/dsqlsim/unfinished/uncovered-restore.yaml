dsqlsim: 1
duration: 80s
topology: {architecture: aurora-multi-az, regions: [us-east-1]}
settings: {backup.restore-time: 1m, backup.repoint: 5s, backup.data-size: 1MB}
workload: [{arrivals: 5/s, transactions: {writes: 1}, timeout: 2s}]
faults: [{at: 10s, for: 5s, zone-outage: us-east-1c}, {at: 60s, restore: {from: backup}}]
objectives: {zone: {rpo: 0s}}
