dsqlsim: 1
duration: 120s
topology: {architecture: dsql-single-region}
workload: [{name: app, clients: {count: 30, think: exponential(2s)}, retry: none, connections: {pool: 1}, transactions: {writes: 1, work: 80ms}}]
faults: [{at: 1s, crash: {role: adjudicator-standby}}]
objectives: {rto: 5s}
