# The lag is almost zero at the fault of this seed, so it loses nothing. 39 of 40 seeds lose commits.
dsqlsim: 1
seed: 511
duration: 150s
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
settings: {aurora.dns-ttl: 60s, aurora-global.dns-update: 0s}
workload:
  - name: api
    region: us-east-1
    arrivals: 700/s
    transactions: {reads: 1, writes: 1}
    timeout: 5s
    connections: {pool: 60, max-age: 20s}
faults: [{at: 18s, region-outage: us-east-1}]
operations: [{at: 20s, failover: {to: us-east-2}}]
objectives: {rto: 1m, rpo: 1m}
expect:
  - availability > 90%
