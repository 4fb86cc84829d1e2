# The endpoint closes connections after a second, and the pool opens others.
dsqlsim: 1
name: connections-grow-old
duration: 30s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 2}
workload:
  - {name: w1, region: us-east-1, arrivals: 10/s, transactions: {reads: 1, writes: 2}, keys: {space: 5000, table: t}, timeout: 2s}
settings: {router.connection-max-age: 1s}
