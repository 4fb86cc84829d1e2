# This try violates ScreenAgreementTest with -Ddsqlsim.estimates.seed=613. Its load already fails, and its length decides between UNKNOWN and FAIL.
dsqlsim: 1
name: s3-hot-row-dsql-multi-region
warmup: 5s
seed: 231431
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
settings:
  compare.decision-time: 20s
  application.zonal-shift: 10s
  application.keep-alive: 10s
  routing.dns-ttl: 5s
workload:
  - name: api
    region: us-east-1
    arrivals: 226/s
    timeout: 2s
    client: hikaricp
    transactions: {reads: 1, writes: 1, work: 10ms}
    connections: {pool: 226}
    keys: {space: 1000000, distribution: hotspot, hot-share: 50%, hot-keys: 14}
    application: {standby: us-east-2, switch: dns}
objectives:
  infrastructure: {rto: 76s}
  zone: {rto: 76s, rpo: 0s}
  region: {rto: 152s, rpo: 5s}
duration: 227s
faults:
  - {id: one-way, at: 15s, partition: {isolate: [us-east-2], direction: outbound}}
