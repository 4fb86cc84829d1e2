# Give this file to 'run --repeat 5'. The RTO varies from 0 s to 11 s, and a single run does not say so.
dsqlsim: 1
duration: 34s
topology: {architecture: dsql-single-region, regions: [us-east-1]}
workload:
  - {name: app, arrivals: 30/s, application: {standby: none}, keys: {space: 60}, transactions: {reads: 1, writes: 1, work: 100ms}}
faults: [{at: 6s, impair: {between: [us-east-1a, us-east-1b], delay: 900ms}}]
objectives: {rto: 5s, rpo: 0s}
