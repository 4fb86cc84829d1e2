dsqlsim: 1
name: snapshot-waits-for-a-journal
duration: 20m
topology: {architecture: dsql-multi-region, shards: 1}
workload:
  - {name: va, region: us-east-1, arrivals: 5/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
  - {name: oh, region: us-east-2, arrivals: 5/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {at: 10s, for: 480s, crash: {role: journal, region: us-west-2}}
  - {at: 10s, for: 500s, crash: {role: storage, region: us-east-1}}
  - {at: 510s, region-outage: us-east-2}
settings: {storage.replace-after: never}
