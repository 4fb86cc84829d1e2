# After a region loss, commits wait for a distant witness and the pool is too small for that.
dsqlsim: 1
duration: 60s
topology: {architecture: dsql-multi-region, regions: [eu-west-1, eu-west-2], witness: eu-north-1}
workload:
  - name: api
    arrivals: 40/s
    application: external
    timeout: 2s
    connections: {pool: 2}
    routing: {failover: [eu-west-2]}
    transactions: {reads: 1, writes: 1}
objectives:
  region: {rto: 60s, rpo: 0s}
