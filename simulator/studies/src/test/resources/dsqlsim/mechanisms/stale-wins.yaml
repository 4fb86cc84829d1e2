dsqlsim: 1
name: stale-wins
duration: 500s
topology: {architecture: dsql-multi-region, shards: 1}
workload:
  - {name: va, region: us-east-1, arrivals: 1/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
  - {name: oh, region: us-east-2, arrivals: 1/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {at: 5s, for: 280s, partition: {isolate: [us-east-2]}}
  - {at: 280s, for: 68s, crash: {role: adjudicator, region: us-east-1}}
  - {at: 349.39s, partition: {between: [[us-east-1],[us-east-2]]}}
