# The instances of a lost zone leave a few locked rows in a large table.
dsqlsim: 1
duration: 70s
topology: {architecture: aurora-multi-az, regions: [eu-west-1]}
settings: {application.health-check: 10s}
workload:
  - {name: web, region: eu-west-1, arrivals: 200/s, timeout: 5s, transactions: {writes: 2, work: 50ms}, keys: {space: 100000}, connections: {pool: 60}, application: {}}
objectives: {rto: 3m}
faults: [{at: 10s, zone-outage: eu-west-1b}]
