dsqlsim: 1
name: x3-lost-commits-varying-lag
question: How many acknowledged commits does a global database lose in a failover with exponentially distributed replication lag?
# Poisson with an exponentially distributed mean of 500/s * 0.8 s, which is a geometric distribution: mean 400, variance 400 + 400 * 400.
duration: 20s
repeat: 400
preset: ideal
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
settings:
  aurora-global.lag: exponential(800ms)
  aurora-global.lag-for: 60s
workload:
  - name: writers
    region: us-east-1
    arrivals: 500/s
    transactions: {writes: 1, blind: true}
    keys: {space: 1000000, distribution: uniform}
    retry: none
    timeout: 1s
faults:
  - {id: dark, at: 10s, region-outage: us-east-1}
  - {id: fail-over, at: 11s, failover: {to: us-east-2, decision-time: 0s}}
