dsqlsim: 1
name: old-adopt-wipes
duration: 100s
topology: {architecture: dsql-multi-region, shards: 1}
workload:
  - {name: va, region: us-east-1, arrivals: 3/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
  - {name: oh, region: us-east-2, arrivals: 3/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {at: 2s, for: 14s, partition: {between: [[{role: adjudicator, region: us-east-1}],[{role: journal, region: us-east-2}]]}}
  - {at: 2s, for: 1s, crash: {role: adjudicator-leader}}
  - {at: 3s, for: 30s, crash: {role: adjudicator, region: us-east-1}}
  - {at: 3s, for: 7s, crash: {role: journal, region: us-east-1}}
  - {at: 10s, for: 5s, partition: {isolate: [us-east-2]}}
  - {at: 20s, for: 1s, disk: {role: journal, region: us-west-2, lose: true}}
