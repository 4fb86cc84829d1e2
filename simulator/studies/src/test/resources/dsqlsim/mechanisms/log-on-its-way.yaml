# A region was taken for caught up as soon as the transfer of its log began.
dsqlsim: 1
name: log-on-its-way
duration: 320s
topology: {architecture: dsql-multi-region, shards: 2, partitions: 1}
settings: {membership.stable-time: 1s}
workload:
  - {name: va, region: us-east-1, arrivals: 2/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
  - {name: oh, region: us-east-2, arrivals: 2/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {at: 5s, for: 240s, region-outage: us-east-2}
  - {at: 250s, region-outage: us-east-1}
