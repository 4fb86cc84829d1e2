# Clients keep sending to the former primary of an RDS instance.
dsqlsim: 1
name: rds-failover
duration: 30s
topology: {architecture: aurora-multi-az, regions: [us-east-1]}
settings: {rds.multi-az-instance: on, rds.promotion-time: 2s}
workload:
  - {name: web, arrivals: 10/s, timeout: 1s, transactions: {reads: 1, writes: 1}}
faults:
  - {at: 2s, failover: {to: us-east-1, decision-time: 0s}}
