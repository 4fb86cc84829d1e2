# A severe slowdown lasted as long as a mild one beside it.
dsqlsim: 1
name: two-slowdowns
duration: 25s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], shards: 2}
workload:
  - {name: w1, region: us-east-1, arrivals: 10/s, transactions: {reads: 1, writes: 2}, keys: {space: 5000, table: t}, timeout: 2s}
  - {name: w2, region: us-east-2, arrivals: 10/s, transactions: {reads: 1, writes: 2}, keys: {space: 5000, table: t}, timeout: 2s}
faults:
  - {at: 5s, slow: {role: journal, factor: x1.1}}
  - {at: 10s, for: 1s, disk: {role: journal, slow: x100000}}
