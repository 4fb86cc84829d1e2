# Open connections keep users on an application without a database, for an hour.
dsqlsim: 1
duration: 1m
topology: {architecture: active-active-lww, regions: [us-east-1, us-east-2]}
workload: [{name: web, region: us-east-1, arrivals: 1/s, timeout: 2s, transactions: {reads: 1}, application: {standby: us-east-2}}]
objectives: {rto: 2h}
risk: [{crash: {role: replica, region: us-east-1}, per-year: 0.1, for: 3h}]
