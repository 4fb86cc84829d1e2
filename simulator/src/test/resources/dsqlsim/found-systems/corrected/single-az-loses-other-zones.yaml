dsqlsim: 1
duration: 40s
topology: {architecture: aurora-multi-az, regions: [us-east-1, us-east-2]}
workload:
  - {name: shop, arrivals: 3/s, transactions: {writes: 1}, timeout: 2s}
faults:
  - {at: 8s, zone-outage: us-east-1b}
  - {at: 9s, zone-outage: us-east-1c}
objectives: {rpo: 48h}
settings: {rds.deployment: instance, aurora.readers: 0}
