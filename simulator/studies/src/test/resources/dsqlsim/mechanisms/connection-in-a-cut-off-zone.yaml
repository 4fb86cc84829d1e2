# A client without a timeout kept its connection to a host that reaches nobody.
dsqlsim: 1
name: connection-in-a-cut-off-zone
duration: 80s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 2}
workload:
  - {name: w1, region: us-east-1, arrivals: 10/s, transactions: {reads: 1, writes: 2}, keys: {space: 5000, table: t}, connections: {pool: 1}}
faults:
  - {at: 10s, partition: {isolate: [us-east-1a]}}
