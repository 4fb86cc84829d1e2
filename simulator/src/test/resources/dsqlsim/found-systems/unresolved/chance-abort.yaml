# This system violates EstimateAgreementTest. At a tenth of the budget, the estimate misses 'abort-rate <= 0', but the exact run has no abort.
dsqlsim: 1
name: h0-packet-loss
seed: 569
objectives: {rto: 2m, rpo: 0s}
duration: 70s
topology: {architecture: dsql-single-region, regions: [us-east-1]}
workload: [{name: api, region: us-east-1, arrivals: 991/s, transactions: {reads: 1, writes: 1}, timeout: 2s}]
faults: [{at: 10s, for: 30s, impair: {isolate: [us-east-1a], loss: 0.2%}}]
expect:
  - availability-time > 99%
  - latency.transaction.p99 < 2s
