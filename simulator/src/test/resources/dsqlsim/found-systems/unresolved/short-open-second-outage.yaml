# The comparison shows no total downtime, because the second outage is too short to measure.
# kind: `diff` misjudges open outages.
# check: diff --without region-outage-2
# symptom: Run b is better in unavailable.
# symptom: at least 9.12 s 9.12 s RPO
dsqlsim: 1
topology: {architecture: dsql-single-region, regions: [eu-west-1]}
workload: [{name: a, arrivals: 8/s, transactions: {writes: 1}, timeout: 2s}]
duration: 60s
faults: [{at: 6s, for: 9s, region-outage: eu-west-1}, {at: 55s, region-outage: eu-west-1}]
