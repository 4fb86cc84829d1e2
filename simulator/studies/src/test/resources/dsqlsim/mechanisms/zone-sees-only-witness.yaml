dsqlsim: 1
name: no-detour2
duration: 100s
topology: {architecture: dsql-multi-region, shards: 1}
workload:
  - {name: va, region: us-east-1, arrivals: 3/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
  - {name: oh, region: us-east-2, arrivals: 3/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {at: 5s, region-outage: us-east-2}
  - {at: 20s, partition: {between: [[us-east-1a],[us-east-1b,us-east-1c]]}}
