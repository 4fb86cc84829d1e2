dsqlsim: 1
name: slow-confirm
duration: 200s
topology: {architecture: dsql-multi-region, shards: 1}
workload:
  - {name: va, region: us-east-1, arrivals: 3/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
  - {name: oh, region: us-east-2, arrivals: 3/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {at: 5s, impair: {between: [us-east-1,us-west-2], delay: 125ms}}
  - {at: 10s, for: 1s, disk: {role: journal, region: us-east-1, lose: true}}
  - {at: 100s, region-outage: us-east-2}
