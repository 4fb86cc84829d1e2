dsqlsim: 1
name: leader-heard-by-a-learner
duration: 60s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1}
workload:
  - {name: va, region: us-east-1, arrivals: 5/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {at: 5s, partition: {between: [[{role: adjudicator, zone: us-east-1a}],[{role: journal, zone: us-east-1c}]]}}
  - {at: 10s, for: 1s, disk: {role: journal, zone: us-east-1a, lose: true}}
