# The acknowledgement of the last entry is lost, and no later one follows.
dsqlsim: 1
name: last-acknowledgement-lost
duration: 100s
topology: {architecture: dsql-multi-region, shards: 1, partitions: 1}
workload:
  - {name: va, region: us-east-1, clients: {count: 1, think: 50ms}, transactions: {reads: 0, writes: 1, blind: true}, keys: {space: 1000}, timeout: 100s}
faults:
  - {at: 2s, region-outage: us-east-2}
  - {at: 10s, for: 25ms, every: 1030ms, count: 10, impair: {between: [[us-west-2],[us-east-1]], loss: 100%, datagrams: true}}
