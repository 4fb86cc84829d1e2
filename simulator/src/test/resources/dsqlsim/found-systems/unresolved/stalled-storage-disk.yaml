# Give this file to 'run'. The disk writes of DSQL's storage are not modelled, so the fault has no effect. The verdict is UNKNOWN.
dsqlsim: 1
duration: 20s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1}
workload: [{name: app, arrivals: 20/s, transactions: {reads: 1, writes: 1}}]
faults: [{at: 5s, disk: {role: storage, stall: true}}]
objectives: {rto: 5s}
