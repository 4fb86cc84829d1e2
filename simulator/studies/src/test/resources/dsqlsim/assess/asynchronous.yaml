# Asynchronous replication cannot meet an RPO of zero.
dsqlsim: 1
duration: 60s
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
workload:
  - name: api
    arrivals: 5/s
    application: external
    timeout: 2s
    routing: {failover: [us-east-2]}
    transactions: {reads: 1, writes: 1}
objectives:
  region: {rto: 1h, rpo: 0s}
