dsqlsim: 1
name: laggard-not-replaced
duration: 10s
topology: {architecture: dsql-single-region, regions: [us-east-1]}
workload:
  - {name: w1, region: us-east-1, arrivals: 50/s, transactions: {reads: 1, writes: 1}, keys: {space: 1000}, timeout: 500ms}
faults:
  - {at: 1s, for: 7s, pause: {role: storage, zone: us-east-1b}}
settings: {journal.retention: 1s, faults.planted-bug: laggard-not-replaced}
