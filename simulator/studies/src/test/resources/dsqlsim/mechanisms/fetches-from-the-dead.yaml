# Crossbars lack entries, and the replica that holds most is lost: they asked no other.
dsqlsim: 1
name: fetches-from-the-dead
duration: 90s
topology: {architecture: dsql-multi-region, shards: 2, partitions: 1}
workload:
  - {name: va, region: us-east-1, arrivals: 5/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
  - {name: oh, region: us-east-2, arrivals: 5/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {at: 5s, for: 25s, partition: {isolate: [{role: crossbar, region: us-east-2}]}}
  - {at: 25s, for: 7s, partition: {between: [[{role: crossbar, region: us-east-2}],[us-east-1]], direction: outbound}}
  - {at: 32s, region-outage: us-east-1}
