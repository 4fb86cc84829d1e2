# Give this file to 'run'. The expectation fails as "not recovered", although the outage is still below its limit. An objective is UNKNOWN.
dsqlsim: 1
duration: 100s
topology: {architecture: active-active-lww, regions: [us-east-1, us-east-2]}
workload: [{name: app, arrivals: 10/s, transactions: {writes: 1}, timeout: 1s, retry: none}]
faults: [{id: one, at: 15s, for: 8s, region-outage: us-east-1}, {id: two, at: 80s, region-outage: us-east-1}]
expect: [rto < 5m during one, rto < 5m during two, rto < 5m, endpoint-rto < 5m during one, endpoint-rto < 5m during two]
