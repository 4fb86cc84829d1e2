# Give this file to 'run'. Cause names the repair, but the clients give up their connections at the same time.
dsqlsim: 1
seed: 1682000110
duration: 36s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 2}
workload:
  - {clients: {count: 6, think: exponential(500ms)}, keys: {space: 100}, name: app, region: us-east-1, transactions: [{name: order, reads: 1, writes: 1}, {name: lookup, reads: 2}]}
faults:
  - {at: 6s, for: 15s, zone-outage: us-east-1a}
