# The quorum of Virginia and the witness is ahead of Oregon's slow disk. Oregon must confirm only what it has stored.
dsqlsim: 1
name: slow-distant-peer
duration: 8s
warmup: 1s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-west-2], witness: us-east-2, shards: 1, partitions: 1}
workload:
  - {name: app, region: us-east-1, arrivals: 20/s, transactions: {writes: 1}}
faults:
  - {id: f1, at: 2s, for: 1s, disk: {role: journal, region: us-west-2, slow: x50}}
