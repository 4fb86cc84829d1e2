# Give this file to 'run --json'. The stored availability is 100 % although the queue grows. The verdict is UNKNOWN.
dsqlsim: 1
duration: 20s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1}
workload: [{name: app, arrivals: 15/s, transactions: {writes: 1, work: 90ms}, connections: {pool: 1}}]
expect: [availability >= 99%]
