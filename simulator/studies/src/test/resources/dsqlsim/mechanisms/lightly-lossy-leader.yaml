dsqlsim: 1
name: lightly-lossy-leader
duration: 30s
topology: {architecture: dsql-single-region, regions: [us-east-1]}
workload:
  - {name: app, arrivals: 20/s, transactions: {reads: 2, writes: 2}}
faults:
  - {at: 5s, impair: {isolate: [{role: adjudicator-leader}], loss: 1%}}
