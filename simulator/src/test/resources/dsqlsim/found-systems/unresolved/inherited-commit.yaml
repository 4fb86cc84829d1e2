# Give this file to 'run'. Commits wait 5 s for a quorum, but a new leader inherits them, so only latency.commit shows that wait.
dsqlsim: 1
duration: 20s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1}
workload: [{name: app, arrivals: 50/s, transactions: {writes: 1}}]
faults: [{at: 5s, for: 5s, disk: {role: journal, stall: true}}]
expect: [quorum-wait.max < 3s, latency.commit.max < 3s]
