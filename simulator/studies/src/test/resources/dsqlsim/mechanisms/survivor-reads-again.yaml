# Crossbars of the survivor restart, and are far behind for a moment: the other has not caught up for that.
dsqlsim: 1
name: survivor-reads-again
duration: 100s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], shards: 2}
workload:
  - {name: w1, region: us-east-1, arrivals: 10/s, transactions: {reads: 1, writes: 2}, keys: {space: 5000, table: t}, timeout: 2s}
  - {name: w2, region: us-east-2, arrivals: 10/s, transactions: {reads: 1, writes: 2}, keys: {space: 5000, table: t}, timeout: 2s}
faults:
  - {at: 5s, for: 10s, region-outage: us-east-2}
  - {at: 14s, crash: {role: crossbar, region: us-east-2}}
  - {at: 90s, for: 1s, crash: {role: crossbar, region: us-east-1}}
  - {at: 90s, for: 3s, partition: {isolate: [{role: crossbar, region: us-east-1}]}}
