# Each crash of a leader causes an election, but is too short to make a request late.
dsqlsim: 1
seed: 1733000047
duration: 200s
topology: {architecture: dsql-multi-region, regions: [us-west-2, us-east-1], witness: us-east-2, shards: 3, partitions: 1}
x-clients: &clients {arrivals: 6/s, timeout: 2s, transactions: [{name: order, reads: 2, writes: 2}, {name: lookup, reads: 2}]}
workload:
  - {<<: *clients, name: us-west-2a, region: us-west-2, zone: us-west-2a}
  - {<<: *clients, name: us-west-2b, region: us-west-2, zone: us-west-2b}
  - {<<: *clients, name: us-west-2c, region: us-west-2, zone: us-west-2c}
  - {<<: *clients, name: us-east-1a, region: us-east-1, zone: us-east-1a}
  - {<<: *clients, name: us-east-1b, region: us-east-1, zone: us-east-1b}
  - {<<: *clients, name: us-east-1c, region: us-east-1, zone: us-east-1c}
faults: [{at: 5s, for: 535ms, every: 1574ms, count: 119, crash: {role: adjudicator, region: us-east-1}}]
