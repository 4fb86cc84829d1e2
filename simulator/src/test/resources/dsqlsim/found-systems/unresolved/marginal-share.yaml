# This system violates EngineAgreementTest on aurora-global. About 95 % of its runs meet the RTO, which is the required share.
# The commands reduce the load at different times, so DNS caches differ: assess passes with 149 of 155, and compare is UNKNOWN with 188 of 200.
dsqlsim: 1
seed: 4
duration: 60s
warmup: 5s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2]}
workload:
  - {region: us-east-1, arrivals: 7/s, transactions: {reads: 1, writes: 1}, timeout: 2s, application: external, routing: {failover: [us-east-2]}, client: hikaricp}
settings: {compare.decision-time: 3m}
objectives: {region: {rto: 5m, rpo: 3d}}
faults: [{at: 15s, region-outage: us-east-1}]
