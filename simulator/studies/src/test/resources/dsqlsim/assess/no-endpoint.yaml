# The clients have only one endpoint.
dsqlsim: 1
duration: 60s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2]}
workload:
  - name: api
    arrivals: 10/s
    application: external
    timeout: 2s
    transactions: {reads: 1, writes: 1}
objectives:
  region: {rto: 60s, rpo: 0s}
