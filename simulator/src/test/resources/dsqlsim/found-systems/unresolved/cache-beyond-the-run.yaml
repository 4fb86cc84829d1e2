# Give this file to 'run'. The outage waits for the DNS cache, but Cause names the fault, and no step is said to be pending.
dsqlsim: 1
duration: 300s
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
settings: {aurora.dns-ttl: 12m}
workload:
  - {name: web, region: us-east-2, arrivals: 3/s, timeout: 2s, transactions: {reads: 1, writes: 1}}
faults:
  - {at: 20s, region-outage: us-east-1}
  - {at: 21s, failover: {to: us-east-2, decision-time: 10s}}
