# HikariCP keeps its connections to the former writer, and the cluster has no reader.
dsqlsim: 1
duration: 60s
topology: {architecture: aurora-multi-az, regions: [us-east-1]}
workload:
  - name: api
    arrivals: 10/s
    application: external
    client: hikaricp
    transactions: {reads: 1, writes: 1}
settings:
  aurora.readers: 0
objectives:
  infrastructure: {rto: 2m, rpo: 0s}
  zone: {rto: 2m, rpo: 0s}
faults:
  - {id: planned, at: 20s, failover: {to: us-east-1}, disruption: infrastructure}
