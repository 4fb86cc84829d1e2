dsqlsim: 1
name: wallet
topology: {architecture: dsql-multi-region, regions: [eu-west-1, eu-west-2], witness: eu-west-3}
workload:
  - name: api
    region: eu-west-1
    arrivals: 10/s
    client: [dsql-jdbc, hikaricp]
    timeout: 3s
    retry: {attempts: 4, unknown: retry}
    routing: {failover: [eu-west-2]}
    application: external
    transactions: {inserts: 1}
objectives: {rto: 60s, rpo: 0s}
expect: [duplicates == 0]
