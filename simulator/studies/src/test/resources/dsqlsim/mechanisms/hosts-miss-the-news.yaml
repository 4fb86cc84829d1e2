# Query processors are down while a leader is elected, and clients give up before they have asked around.
dsqlsim: 1
name: hosts-miss-the-news
duration: 60s
topology: {architecture: dsql-multi-region, shards: 1, partitions: 1}
workload:
  - {name: va, region: us-east-1, arrivals: 5/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
  - {name: oh, region: us-east-2, arrivals: 5/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {at: 10s, region-outage: us-east-1}
  - {at: 12s, for: 3s, crash: {role: query-processor, region: us-east-2}}
