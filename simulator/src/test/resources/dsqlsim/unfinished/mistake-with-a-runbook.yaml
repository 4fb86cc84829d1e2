dsqlsim: 1
duration: 40s
topology: {architecture: aurora-multi-az, regions: [us-east-1]}
settings: {backup.restore-time: 1m, backup.repoint: 5s, backup.data-size: 1MB, aurora.instance-creation: 1m}
workload: [{arrivals: 5/s, transactions: {writes: 1}, timeout: 2s}]
faults: [{at: 10s, drop-table: {}}]
operations: [{id: a, at: 20s, add-instance: {to: us-east-1}}, {after: a, restore: {from: backup}}]
objectives: {rto: 1h, rpo: 48h}
