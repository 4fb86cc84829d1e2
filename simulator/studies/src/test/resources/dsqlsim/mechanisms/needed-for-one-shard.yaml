# A region is needed for one shard, and its replica of another is down.
dsqlsim: 1
name: needed-for-one-shard
duration: 240s
topology: {architecture: dsql-multi-region, shards: 2, partitions: 1}
workload:
  - {name: va, region: us-east-1, arrivals: 5/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
  - {name: oh, region: us-east-2, arrivals: 5/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {at: 5s, for: 20s, region-outage: us-east-2}
  - {at: 10s, crash: {role: journal, region: us-east-2, shard: 0}}
  - {at: 40s, for: 1s, disk: {role: journal, region: us-west-2, shard: 1, lose: true}}
  - {at: 41s, for: 1s, crash: {role: adjudicator-leader, shard: 1}}
