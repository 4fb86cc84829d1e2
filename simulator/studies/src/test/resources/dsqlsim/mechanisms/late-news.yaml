dsqlsim: 1
name: late-news
duration: 60s
topology: {architecture: dsql-multi-region, shards: 2}
workload:
  - {name: va, region: us-east-1, arrivals: 3/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
  - {name: oh, region: us-east-2, arrivals: 3/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {at: 5s, for: 30s, partition: {isolate: [us-east-2]}}
  - {at: 33s, for: 5s, crash: {role: journal, region: us-east-2}}
