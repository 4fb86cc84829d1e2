dsqlsim: 1
name: one-zone-of-two-regions-cut-off
question: One zone of a region is cut off from everything; do the other two zones go on?
duration: 60s
warmup: 1s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 2}
workload:
  - {name: w, region: us-east-1, arrivals: 50/s, transactions: {reads: 2, writes: 2}, keys: {space: 100000}, timeout: 2s}
  - {name: o, region: us-east-2, arrivals: 50/s, transactions: {reads: 2, writes: 2}, keys: {space: 100000}, timeout: 2s}
faults:
  - {id: a, at: 15s, for: 20s, partition: {isolate: [us-east-1a]}}
