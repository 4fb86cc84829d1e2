# An old leader wins an election after a successor has committed (Adjudicator.elected).
dsqlsim: 1
name: led-in-the-meantime
duration: 8s
seed: 8803
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 2, partitions: 1}
workload:
  - {name: w0, region: us-east-1, arrivals: 100/s, transactions: {reads: 1, writes: 2}, keys: {space: 200, table: t}, timeout: 2s}
faults:
  - {at: 1000ms, for: 793ms, partition: {isolate: [{role: adjudicator, zone: us-east-1a, shard: 0}]}}
  - {at: 1736ms, for: 1000ms, crash: [{role: adjudicator, zone: us-east-1b, shard: 0}, {role: adjudicator, zone: us-east-1c, shard: 0}]}
  - {at: 1000ms, for: 1307ms, partition: {between: [[{role: adjudicator, zone: us-east-1a, shard: 0}], [{role: crossbar}, {role: query-processor}]]}}
settings:
  adjudicator.promise-interval: 20ms
  adjudicator.election-timeout: 30ms..1s
  adjudicator.lease: 150ms
  adjudicator.pre-vote: on
