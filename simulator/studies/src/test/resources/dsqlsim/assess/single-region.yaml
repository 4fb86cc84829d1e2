# One region and daily backups.
dsqlsim: 1
duration: 60s
topology: {architecture: dsql-single-region, regions: [eu-west-1]}
workload:
  - name: api
    arrivals: 10/s
    application: external
    timeout: 2s
    transactions: {reads: 1, writes: 1}
objectives:
  application: {rto: 8h, rpo: 2h}
  region: {rto: 5m, rpo: 0s}
