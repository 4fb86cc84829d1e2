# Give this file to 'run'. The FAIL is right, but the RTO lacks "at least", and the headline omits the third outage, which is still open.
dsqlsim: 1
duration: 100s
topology: {architecture: active-active-lww, regions: [us-east-1, us-east-2]}
workload: [{name: app, arrivals: 10/s, transactions: {writes: 1}, timeout: 1s, retry: none}]
faults: [{id: one, at: 15s, for: 8s, every: 40s, region-outage: us-east-1}]
objectives: {rto: 5s}
