# The lag is almost zero at the fault of the exact run, so it loses nothing. The estimate has another lag, and loses 105 commits.
# 39 of 40 seeds leave commits behind, so the exact run of this seed is the exception.
# kind: With asynchronous replication, chance decides whether one run loses a commit.
# check: run --no-checks --set expect=[lost==0]
# symptom: No data was lost in this run.
# check: run --estimate --set measure.estimate-budget=1000000 --set expect=[lost==0]
# symptom: Expectation missed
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
