# A leader's fast clock delays no other node, so the leader must report it itself.
dsqlsim: 1
duration: 5s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1}
workload: [{name: orders, region: us-east-1, arrivals: 50/s, transactions: {reads: 1, writes: 1}, keys: {space: 100}}]
settings: {health.interval: 50ms, health.window: 500ms, health.sustain: 500ms}
faults:
  - {at: 500ms, clock: {role: adjudicator-leader, lie: 500ms}}
