dsqlsim: 1
name: clock-steps-back
duration: 330s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1}
workload:
  - {name: va, region: us-east-1, arrivals: 5/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {at: 310s, clock: {role: adjudicator-standby, step: -2s}}
