# A drain and the limit on dead connections end together, and only a faster drain shortens the outage.
dsqlsim: 1
seed: 27015000041
duration: 40s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], shards: 2}
workload:
  - {arrivals: 18/s, connections: {pool: 12}, keys: {space: 100000}, name: app, region: us-east-2, routing: {home: us-east-1}, transactions: [{name: order, reads: 1, writes: 1}, {name: lookup, reads: 2}]}
  - {arrivals: 24/s, keys: {space: 100}, name: remote, region: us-east-2, routing: {failover: [us-east-1]}, transactions: {reads: 1, writes: 1}}
faults:
  - {at: 5s, region-outage: us-east-2}
  - {at: 10s, partition: {between: [us-east-1a, us-east-1b]}}
