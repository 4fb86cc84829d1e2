# The adjudicators of one peer crash for 1.5 s every 4 s. Until they are drained, each crash stalls the other peer too.
dsqlsim: 1
duration: 203s
topology: {architecture: dsql-multi-region, regions: [us-west-2, us-east-1], witness: us-east-2, shards: 4}
workload: [{name: west, region: us-west-2, arrivals: 10/s, timeout: 2s, transactions: {reads: 2, writes: 2}}]
faults: [{at: 5s, for: 1500ms, every: 4s, count: 48, crash: {role: adjudicator, region: us-east-1}}]
