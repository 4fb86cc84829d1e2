# A leader whose clock is a minute ahead gets no lease, so its successor does not wait for a minute.
dsqlsim: 1
duration: 6s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1}
workload: [{name: orders, region: us-east-1, arrivals: 20/s, timeout: 1s, transactions: {writes: 1}}]
settings: {health.interval: 50ms, health.window: 500ms, health.sustain: 500ms, membership.stable-time: 500ms}
faults:
  - {at: 500ms, for: 1500ms, clock: {role: adjudicator-leader, lie: 1m}}
