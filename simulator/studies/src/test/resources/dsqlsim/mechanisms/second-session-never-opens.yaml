# A connection needs a session at an instance without power, and has no timeout.
dsqlsim: 1
name: second-session-never-opens
duration: 150s
topology: {architecture: aurora-multi-az, regions: [us-east-1], shards: 2}
workload:
  - {name: w1, region: us-east-1, arrivals: 20/s, transactions: {reads: 1, writes: 2}, keys: {space: 300, table: t}, connections: {pool: 3}, routing: {reads: reader}}
faults:
  - {at: 10s, for: 60s, zone-outage: us-east-1a}
settings: {aurora.readers: 2}
