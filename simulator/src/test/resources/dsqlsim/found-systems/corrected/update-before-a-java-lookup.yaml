# Java's DNS cache expires soon after the update, so its length does not decide the outage.
dsqlsim: 1
seed: 27015000302
duration: 99s
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1}
workload:
  - {arrivals: 18/s, client: hikaricp, keys: {space: 100}, name: app, region: us-east-1, routing: {failover: [us-east-2]}, timeout: 3s, transactions: {reads: 1, writes: 1}}
faults:
  - {at: 9s, for: 14s, zone-outage: us-east-1a}
