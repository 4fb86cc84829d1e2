dsqlsim: 1
name: hand-over-again-and-again
question: Does a shard stay with its leader while the one it belongs to cannot hear of it?
duration: 180s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 2, partitions: 1}
workload:
  - {name: virginia, region: us-east-1, arrivals: 20/s, transactions: {reads: 1, writes: 1}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {id: away, at: 10s, for: 6s, partition: {isolate: [us-east-2]}}
  - {id: cut, at: 60s, for: 90s, partition: {between: [[{role: adjudicator, region: us-east-1}], [{role: adjudicator, region: us-east-2}]]}}
