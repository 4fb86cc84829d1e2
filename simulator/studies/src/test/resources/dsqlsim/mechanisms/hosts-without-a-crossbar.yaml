# The leader crashes, and the crossbar that would name its successor to this zone.
dsqlsim: 1
name: hosts-without-a-crossbar
duration: 25s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], shards: 1}
workload:
  - {name: w1, region: us-east-1, arrivals: 10/s, transactions: {reads: 1, writes: 2}, keys: {space: 5000, table: t}, timeout: 800ms, connections: {pool: 1}}
  - {name: w2, region: us-east-2, arrivals: 10/s, transactions: {reads: 1, writes: 2}, keys: {space: 5000, table: t}, timeout: 800ms, connections: {pool: 1}}
faults:
  - {at: 5s, crash: {role: crossbar, zone: us-east-1a}}
  - {at: 5s, crash: {role: adjudicator, zone: us-east-1a}}
