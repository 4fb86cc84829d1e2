# This try violates ScreenAgreementTest with -Ddsqlsim.estimates.seed=211. Its load already fails without the fault.
# With this duration, which its copy needed, it is UNKNOWN. With the usual first duration, it is extended and fails.
dsqlsim: 1
name: s13-hot-row-dsql-multi-region
warmup: 5s
seed: 291390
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
    arrivals: 146/s
    timeout: 4s
    client: hikaricp
    transactions: {reads: 1, writes: 1, work: 10ms}
    connections: {pool: 146}
    keys: {space: 1000000, distribution: hotspot, hot-share: 50%, hot-keys: 21}
    application: {standby: us-east-2, switch: dns}
objectives:
  infrastructure: {rto: 121s}
  zone: {rto: 121s, rpo: 0s}
  region: {rto: 242s, rpo: 5s}
duration: 317s
faults:
  - {id: region, at: 15s, region-outage: us-east-2}
