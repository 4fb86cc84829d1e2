dsqlsim: 1
name: clocks-of-a-region-disrupted
question: Does the other region go on when the clocks of one give no bound?
duration: 90s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 2, partitions: 1}
workload:
  - {name: virginia, region: us-east-1, arrivals: 10/s, transactions: {reads: 1, writes: 1}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {id: clocks, at: 10s, for: 60s, clock: {target: us-east-2, disrupt: true}}
