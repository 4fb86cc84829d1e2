dsqlsim: 1
name: f1-lost-commits
question: How many acknowledged commits does a global database lose in a failover with constant replication lag?
# The commits of the last 0.8 s at 500/s: Poisson with mean 400.
duration: 6s
repeat: 400
preset: ideal
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
settings:
  aurora-global.lag: 800ms
workload:
  - name: writers
    region: us-east-1
    arrivals: 500/s
    transactions: {writes: 1, blind: true}
    keys: {space: 1000000, distribution: uniform}
    retry: none
    timeout: 1s
faults:
  - {id: dark, at: 3s, region-outage: us-east-1}
  - {id: fail-over, at: 4s, failover: {to: us-east-2, decision-time: 0s}}
