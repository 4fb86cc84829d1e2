# A region is voted in because it is needed, and is then left alone: it had not copied the snapshot.
dsqlsim: 1
name: needed-without-a-snapshot
duration: 1000s
topology: {architecture: dsql-multi-region, shards: 1, partitions: 1}
workload:
  - {name: va, region: us-east-1, arrivals: 2/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
  - {name: oh, region: us-east-2, arrivals: 2/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {at: 5s, for: 400s, region-outage: us-east-2}
  - {at: 50s, for: 1s, crash: {role: adjudicator-leader}}
  - {at: 400s, crash: {role: journal, region: us-east-1}}
  - {at: 400s, for: 1s, crash: {role: adjudicator-leader}}
  - {at: 500s, region-outage: us-east-1}
