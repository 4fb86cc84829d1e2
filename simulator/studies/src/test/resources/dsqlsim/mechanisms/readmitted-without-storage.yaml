dsqlsim: 1
name: readmitted-without-storage
duration: 150s
topology: {architecture: dsql-multi-region, shards: 1}
workload:
  - {name: va, region: us-east-1, arrivals: 3/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
  - {name: oh, region: us-east-2, arrivals: 3/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {at: 5s, for: 30s, region-outage: us-east-2}
  - {at: 20s, crash: {role: crossbar, region: us-east-2}}
  - {at: 20s, for: 80s, crash: {role: journal, region: us-west-2}}
  - {at: 110.4s, partition: {between: [[us-east-1],[us-east-2]]}}
