# One machine with a nightly backup.
dsqlsim: 1
duration: 60s
topology: {architecture: self-managed, regions: [us-east-1]}
workload:
  - name: api
    arrivals: 5/s
    application: external
    timeout: 2s
    transactions: {reads: 1, writes: 1}
settings: {compare.decision-time: 60s}
objectives:
  zone: {rto: 10m, rpo: 1m}
