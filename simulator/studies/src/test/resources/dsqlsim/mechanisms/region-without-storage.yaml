dsqlsim: 1
name: region-without-storage
question: Who is voted out when two regions lose each other, and one of them has no storage?
duration: 200s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 2, partitions: 1}
workload:
  - {name: ohio, region: us-east-2, arrivals: 20/s, transactions: {reads: 2, writes: 2}, keys: {space: 10000, table: t}, timeout: 2s}
  - {name: virginia, region: us-east-1, arrivals: 20/s, transactions: {reads: 2, writes: 2}, keys: {space: 10000, table: t}, timeout: 2s}
faults:
  - {id: storage, at: 20s, for: 120s, crash: {role: storage, region: us-east-1}}
  - {id: cut, at: 30s, for: 5s, partition: {between: [[us-east-1], [us-east-2]]}}
settings: {storage.replace-after: never}
