dsqlsim: 1
name: payments
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 4}
workload:
  - name: api
    region: us-east-1
    arrivals: 2000/s
    client: [dsql-jdbc, hikaricp]
    connections: {pool: 900}
    timeout: 10s
    transactions: {reads: 3, writes: 1, work: 10ms}
    keys: {space: 5000000}
    application: {standby: us-east-2, switch: accelerator}
settings: {application.zonal-shift: 30s, application.keep-alive: 30s, application.start-time: 30s}
objectives:
  infrastructure: {rto: 2m, rpo: 0s}
  zone: {rto: 2m, rpo: 0s, within: 3s}
  region: {rto: 5m, rpo: 0s, within: 3s}
