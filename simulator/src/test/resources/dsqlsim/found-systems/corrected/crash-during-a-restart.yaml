# A writer crashes while it restarts after a region outage.
dsqlsim: 1
seed: 27015000325
duration: 110s
topology: {architecture: aurora-multi-az, regions: [us-east-1], shards: 1}
workload:
  - {arrivals: 30/s, connections: {pool: 12}, keys: {space: 100}, name: app, region: us-east-1, transactions: [{name: order, reads: 1, writes: 1}, {name: lookup, reads: 2}]}
faults:
  - {at: 9s, for: 9s, region-outage: us-east-1}
  - {at: 20s, for: 4s, crash: {role: writer}}
