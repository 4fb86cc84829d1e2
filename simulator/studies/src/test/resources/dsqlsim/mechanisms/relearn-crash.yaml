dsqlsim: 1
name: relearn-crash
duration: 600s
topology: {architecture: dsql-multi-region, shards: 1}
workload:
  - {name: va, region: us-east-1, arrivals: 1/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
  - {name: oh, region: us-east-2, arrivals: 1/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {at: 320s, for: 1s, disk: {role: journal, region: us-west-2, lose: true}}
  - {at: 381s, region-outage: us-east-2}
  - {at: 390s, for: 100ms, crash: {role: journal, region: us-west-2}}
