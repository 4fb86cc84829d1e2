# This file and longer-open-outage.yaml differ only in their duration. The shorter run is called better.
# kind: `diff` misjudges open outages.
# check: diff longer-open-outage.yaml
# symptom: Run b is better in throughput, gave-up.
dsqlsim: 1
duration: 260s
topology: {architecture: aurora-multi-az, regions: [eu-west-1]}
workload: [{name: app, arrivals: 20/s, transactions: {reads: 1, writes: 1}, timeout: 2s, application: external}]
faults: [{at: 10s, for: 30s, region-outage: eu-west-1}, {at: 180s, region-outage: eu-west-1}]
