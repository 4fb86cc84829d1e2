dsqlsim: 1
duration: 750s
topology: {architecture: aurora-multi-az, regions: [us-east-1]}
settings: {compare.decision-time: 97s, aurora.readers: 0, aurora.recreation-zone: same, aurora.instance-creation: 13s}
workload:
  - {name: orders, region: us-east-1, arrivals: 1/s, transactions: {reads: 1, writes: 1}, timeout: 2s,
     connections: {pool: 4}, routing: {home: us-east-1}}
faults: [{at: 70s, for: 530s, zone-outage: us-east-1a}]
risk: [{zone-outage: us-east-1a, per-year: 1.7000000000000002, for: 530s}]
operations: [{at: 167s, add-instance: {to: us-east-1}}]
