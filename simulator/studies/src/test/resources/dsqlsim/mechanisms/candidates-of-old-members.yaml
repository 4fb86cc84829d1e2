# Adjudicators are down during an eviction, and their control plane afterwards: replicas have to tell them.
dsqlsim: 1
name: candidates-of-old-members
duration: 240s
topology: {architecture: dsql-multi-region, shards: 2, partitions: 1}
workload:
  - {name: va, region: us-east-1, arrivals: 5/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {at: 5s, for: 20s, region-outage: us-east-2}
  - {at: 4s, for: 15s, crash: {role: adjudicator, region: us-east-1}}
  - {at: 15s, crash: {role: control-plane, region: us-east-1}}
