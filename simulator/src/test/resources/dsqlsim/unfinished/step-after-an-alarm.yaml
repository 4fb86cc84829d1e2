dsqlsim: 1
duration: 50s
topology: {architecture: aurora-multi-az, regions: [us-east-1]}
settings: {backup.restore-time: 1m, backup.repoint: 5s, backup.data-size: 1MB, aurora.readers: 0, aurora.instance-creation: 1m}
workload: [{arrivals: 5/s, transactions: {writes: 1}, timeout: 2s}]
faults: [{at: 10s, crash: {role: writer}}]
monitoring: [{name: m, region: us-east-1, watches: us-east-1, probe: read, every: 1m, alarm: {period: 1m, breaching: 1 of 1}, reaction: 30s, action: {add-instance: {to: us-east-1}}}]
operations: [{after: m, restore: {from: backup}}]
objectives: {rpo: 0s}
