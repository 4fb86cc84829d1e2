# Give this file to 'run --estimate --set measure.estimate-budget=1000000'. Its outage has no end and misses the last limit, which the exact run meets.
dsqlsim: 1
seed: 642
duration: 150s
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
settings: {aurora.dns-ttl: 15s, aurora-global.dns-update: 5s}
workload:
  - name: api
    region: us-east-1
    arrivals: 700/s
    transactions: {reads: 1, writes: 1}
    timeout: 20s
    connections: {pool: 60, max-age: 20s}
faults: [{at: 37s, region-outage: us-east-1}]
operations: [{at: 39s, failover: {to: us-east-2}}]
objectives: {rto: 1m, rpo: 1m}
expect:
  - availability > 90%
  - rto <= 103.708290s
