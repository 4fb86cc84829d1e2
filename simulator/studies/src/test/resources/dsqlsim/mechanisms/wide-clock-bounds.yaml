# The lead must cover the clock error bounds of both the leader and the writer. Each exceeds the usual lead.
dsqlsim: 1
duration: 8s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1}
workload: [{name: orders, region: us-east-1, arrivals: 20/s, timeout: 2s, transactions: {writes: 1}}]
clocks: [{role: adjudicator, bound: 12ms}, {role: query-processor, bound: 24ms}]
