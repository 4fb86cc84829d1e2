# A system that meets its objectives under every generated failure. .ci/kit-example also tests it with a small pool.
dsqlsim: 1
name: bookings
topology: {architecture: dsql-multi-region, regions: [eu-west-1, eu-west-2], witness: eu-west-3}
workload:
  - name: api
    region: eu-west-1
    arrivals: 20/s
    client: [dsql-jdbc, hikaricp]
    connections: {pool: 150}
    timeout: 10s
    transactions: {reads: 2, writes: 2, work: 20ms}
    application: {standby: eu-west-2, switch: accelerator}
settings: {application.zonal-shift: 30s, application.keep-alive: 30s, application.start-time: 30s}
objectives:
  infrastructure: {rto: 2m, rpo: 0s}
  zone: {rto: 2m, rpo: 0s, within: 3s}
  region: {rto: 5m, rpo: 0s, within: 3s}
