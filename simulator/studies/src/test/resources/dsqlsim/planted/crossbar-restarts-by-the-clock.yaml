dsqlsim: 1
name: crossbar-restarts-by-the-clock
duration: 8s
topology: {architecture: dsql-single-region, regions: [us-east-1]}
workload:
  - {name: w1, region: us-east-1, arrivals: 20/s, transactions: {reads: 1, writes: 1}, keys: {space: 1000}, timeout: 500ms}
faults:
  - {at: 1s, for: 3s, region-outage: us-east-1}
settings: {journal.retention: 1s, faults.planted-bug: crossbar-restarts-by-the-clock}
