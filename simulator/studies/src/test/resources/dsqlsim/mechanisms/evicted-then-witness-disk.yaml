dsqlsim: 1
name: evicted-back-then-witness-disk
question: Is the database served again when the witness loses a journal's disk while a region that is back waits to be a member again?
duration: 4m
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 1, partitions: 1}
workload:
  - {name: virginia, region: us-east-1, arrivals: 5/s, transactions: {reads: 1, writes: 1}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {id: away, at: 10s, for: 10s, partition: {isolate: [us-east-2]}}
  - {id: disk, at: 40s, for: 1s, disk: {role: journal, region: us-west-2, shard: 0, lose: true}}
