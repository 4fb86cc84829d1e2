# Give this file to 'run'. The summary calls the fault permanent, because the result does not store a repair that is due after the run.
dsqlsim: 1
duration: 100s
topology: {architecture: active-active-lww, regions: [us-east-1, us-east-2]}
workload: [{name: app, arrivals: 10/s, transactions: {writes: 1}, timeout: 1s, retry: none}]
faults: [{id: one, at: 15s, for: 200s, region-outage: us-east-1}]
objectives: {rto: 5s}
