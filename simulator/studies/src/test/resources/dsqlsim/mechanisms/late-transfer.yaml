# The request to take over a shard arrives after the standby has won an election of its own (Election.onHandOver).
dsqlsim: 1
name: late-transfer
duration: 10s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1, partitions: 1}
workload:
  - {name: app, arrivals: 20/s, transactions: {reads: 1, writes: 1}, timeout: 2s}
faults:
  - {at: 500ms, for: 6s, slow: {role: adjudicator-leader, factor: x10000}}
  - {at: 500ms, for: 6s, impair: {between: [[{role: adjudicator}], [{role: adjudicator}]], delay: 100ms}}
settings:
  adjudicator.election-time: 1s
  health.sustain: 1s
