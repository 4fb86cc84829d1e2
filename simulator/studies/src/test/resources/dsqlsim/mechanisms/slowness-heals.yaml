# Reads that queued while storage was slow were still slow minutes after it had healed.
dsqlsim: 1
name: slowness-heals
duration: 60s
topology: {architecture: dsql-single-region, shards: 2, partitions: 1}
workload:
  - {name: va, region: us-east-1, arrivals: 100/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {at: 10s, for: 20s, slow: {role: storage, factor: x1000}}
