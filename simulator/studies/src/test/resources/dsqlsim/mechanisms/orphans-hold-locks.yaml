# A region that forwards writes is dark for a moment: its sessions at the writer held their locks for ever.
dsqlsim: 1
name: orphans-hold-locks
duration: 450s
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 2}
workload:
  - {name: w1, region: us-east-1, arrivals: 20/s, transactions: {writes: 1, work: 100ms}, keys: {space: 300, table: t}, connections: {pool: 20}}
  - {name: w2, region: us-east-2, arrivals: 20/s, transactions: {writes: 1, work: 100ms}, keys: {space: 300, table: t}, connections: {pool: 20}}
faults:
  - {at: 10s, for: 5s, region-outage: us-east-2}
settings: {aurora-global.write-forwarding: session, aurora-global.forwarding-idle: 60s}
