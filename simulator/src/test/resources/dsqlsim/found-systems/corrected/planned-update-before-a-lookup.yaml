# Clients look the name up soon after a planned DNS update, so their cache does not decide the outage.
dsqlsim: 1
seed: 27015000239
duration: 99s
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 2}
workload:
  - {clients: {count: 12, think: exponential(500ms)}, connections: {pool: 30}, keys: {space: 100000}, name: app, region: us-east-1, timeout: 2s, transactions: {reads: 1, writes: 2, work: 20ms}}
faults:
  - {at: 9s, failover: {to: us-east-1, decision-time: 0s}}
