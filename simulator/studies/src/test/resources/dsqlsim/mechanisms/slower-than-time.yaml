# A queue that reached beyond the end of time ended the program.
dsqlsim: 1
name: slower-than-time
duration: 10s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 2}
workload:
  - {name: w1, region: us-east-1, arrivals: 100/s, transactions: {reads: 1, writes: 2}, keys: {space: 5000, table: t}, timeout: 2s}
faults:
  - {at: 5s, slow: {role: adjudicator-leader, shard: 0, factor: x1000000}}
  - {at: 5s, slow: {role: adjudicator-leader, shard: 0, factor: x1000000}}
