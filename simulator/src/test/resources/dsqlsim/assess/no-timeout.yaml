# The clients wait on silent servers until TCP gives up.
dsqlsim: 1
duration: 60s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2]}
workload:
  - name: api
    arrivals: 10/s
    application: external
    transactions: {reads: 1, writes: 1}
    connections: {pool: 10, dead-after: tcp, fill: full}
    routing: {failover: [us-east-2]}
objectives:
  region: {rto: 60s, rpo: 0s}
