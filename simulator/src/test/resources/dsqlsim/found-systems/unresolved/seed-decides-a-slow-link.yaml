# The seed decides whether the RTO is 0 s or 11 s, and a single run does not say so.
# kind: The seed decides whether a slow link causes an outage.
# check: run --repeat 5
# symptom: Runs: 3 FAIL and 2 PASS.
dsqlsim: 1
duration: 34s
topology: {architecture: dsql-single-region, regions: [us-east-1]}
workload:
  - {name: app, arrivals: 30/s, application: {standby: none}, keys: {space: 60}, transactions: {reads: 1, writes: 1, work: 100ms}}
faults: [{at: 6s, impair: {between: [us-east-1a, us-east-1b], delay: 900ms}}]
objectives: {rto: 5s, rpo: 0s}
