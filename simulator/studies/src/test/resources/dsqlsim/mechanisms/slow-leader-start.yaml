# The winner of an election starts slowly, and cannot reach the other standby's replica.
dsqlsim: 1
name: slow-leader-start
duration: 6s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1, partitions: 1}
workload:
  - {name: app, arrivals: 20/s, transactions: {reads: 1, writes: 1}}
faults:
  - {at: 1s, for: 1s, crash: {role: adjudicator-leader}}
  - {at: 1s, for: 1s, partition: {between: [[us-east-1b], [us-east-1c]]}}
settings:
  adjudicator.election-time: 500ms
