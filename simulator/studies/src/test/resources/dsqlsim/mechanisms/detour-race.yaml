dsqlsim: 1
name: detour-race
duration: 80s
topology: {architecture: dsql-multi-region, shards: 1}
workload:
  - {name: va, region: us-east-1, arrivals: 20/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
  - {name: oh, region: us-east-2, arrivals: 20/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {at: 5s, region-outage: us-east-2}
  - {at: 20s, for: 1s, every: 5s, count: 10, crash: {role: journal, region: us-west-2}}
