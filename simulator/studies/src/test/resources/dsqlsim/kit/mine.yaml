# A sound system in European regions.
dsqlsim: 1
duration: 60s
topology: {architecture: aurora-global, regions: [eu-west-1, eu-central-1]}
workload:
  - name: api
    arrivals: 10/s
    timeout: 2s
    application: {standby: eu-central-1, switch: dns}
    transactions: {reads: 1, writes: 1}
settings: {application.zonal-shift: 45s, application.keep-alive: 60s}
objectives: {infrastructure: {rto: 2m, rpo: 0s}, zone: {rto: 2m, rpo: 0s}, region: {rto: 20m, rpo: 1m}}
