# Clients with a constant think time hold their locks at the same times with every seed.
dsqlsim: 1
duration: 60s
topology: {architecture: aurora-multi-az, regions: [eu-west-1]}
settings: {application.health-check: 10s}
workload:
  - {name: web, region: eu-west-1, clients: {count: 3, think: 900ms}, timeout: 5s, transactions: {writes: 1, work: 300ms}, keys: {space: 12}, application: {}}
objectives: {rto: 100s}
faults: [{at: 10s, zone-outage: eu-west-1b}]
