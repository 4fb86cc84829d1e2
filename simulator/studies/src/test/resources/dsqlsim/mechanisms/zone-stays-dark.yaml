dsqlsim: 1
name: zone-stays-dark
question: Is a region that is back voted in again while one of its zones stays dark?
duration: 6m
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 2, partitions: 2}
workload:
  - {name: ohio, region: us-east-2, arrivals: 10/s, transactions: {reads: 1, writes: 1}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {id: region, at: 10s, for: 20s, region-outage: us-east-2}
  - {id: zone, at: 10s, zone-outage: us-east-2c}
