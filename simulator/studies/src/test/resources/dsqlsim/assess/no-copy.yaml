# The objectives allow a restore, but the backups are in the region that fails.
dsqlsim: 1
duration: 60s
topology: {architecture: aurora-multi-az, regions: [us-east-1]}
workload:
  - name: api
    arrivals: 5/s
    application: external
    timeout: 2s
    transactions: {reads: 1, writes: 1}
objectives:
  region: {rto: 8h, rpo: 4h}
