# The slow end is said to come mostly from one parameter, which alone gives a clearly shorter RTO.
# kind: A range has a wrong end.
# check: run --ranges
# symptom: to 321 s (slow end mostly from aurora-global.failover-time = 3m)
# check: run --set aurora-global.failover-time=3m --set duration=400s
# symptom: were unavailable for 235 s
dsqlsim: 1
duration: 200s
topology: {architecture: aurora-global, regions: [eu-west-1, eu-west-2]}
workload: [{name: london, region: eu-west-2, arrivals: 10/s, transactions: {reads: 2, writes: 1}, timeout: 2s}]
faults: [{at: 10s, region-outage: eu-west-1}]
operations: [{at: 55s, failover: {to: eu-west-2}}]
objectives: {region: {rto: 2m, rpo: 2s}}
