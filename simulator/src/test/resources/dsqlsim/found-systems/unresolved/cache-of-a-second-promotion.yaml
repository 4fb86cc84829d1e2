# Cause names the DNS cache, but a second promotion ends the outage. With --ranges, a replay refutes the cause.
# kind: An inferred Cause can be wrong.
# check: run
# symptom: Clients follow stale DNS answers
# check: CauseOracle
# symptom: WRONG: dns
dsqlsim: 1
duration: 130s
topology: {architecture: aurora-global}
settings: {aurora.dns-ttl: 20s}
workload: [{name: app, clients: {count: 4, think: 1s}, transactions: {writes: 1}, timeout: 2s}]
faults: [{at: 15s, for: 7s, every: 22s, count: 4, pause: {role: writer}}]
objectives: {rto: 10s}
