# Requests fail from 8.1 s, but the headline starts the outage at 9 s, with the harmless second fault. The first fault's own RTO is right.
dsqlsim: 1
duration: 40s
topology: {architecture: aurora-multi-az, regions: [us-east-1, us-east-2]}
workload:
  - {name: shop, arrivals: 3/s, transactions: {reads: 1}, timeout: 2s}
faults:
  - {at: 8s, zone-outage: us-east-1a}
  - {at: 9s, region-outage: us-east-2}
objectives: {zone: {rpo: 1h}}
settings: {rds.deployment: instance, aurora.readers: 0}
