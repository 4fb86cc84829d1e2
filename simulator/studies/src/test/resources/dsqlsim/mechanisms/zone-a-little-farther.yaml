dsqlsim: 1
name: zone-a-little-farther
question: Do transactions over several shards still commit when one zone is 20 ms farther away?
duration: 45s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 3, partitions: 1}
workload:
  - {name: orders, region: us-east-1, arrivals: 20/s, transactions: {reads: 2, writes: 2}, keys: {space: 100000, table: t}, timeout: 2s}
faults:
  - {id: far, at: 10s, for: 20s, impair: {isolate: [us-east-1c], delay: 20ms}}
