dsqlsim: 1
name: timeout-includes-the-wait
duration: 4s
topology: {architecture: dsql-single-region, regions: [us-east-1]}
workload:
  - {name: w1, region: us-east-1, arrivals: 50/s, transactions: {reads: 1, writes: 1}, keys: {space: 1000}, timeout: 500ms}
faults:
  - {at: 1s, for: 1s, pause: {role: storage}}
settings: {router.connect-rate: 20/s, faults.planted-bug: timeout-includes-the-wait}
