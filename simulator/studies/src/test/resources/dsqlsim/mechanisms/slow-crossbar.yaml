dsqlsim: 1
name: slow-crossbar
question: One zone's crossbar is 300 ms farther away; who waits for it?
duration: 45s
warmup: 2s
seed: 1
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 2, partitions: 2}
workload:
  - {name: v, region: us-east-1, arrivals: 20/s, transactions: {reads: 2, writes: 2}, keys: {space: 30000, table: t}, timeout: 2s}
  - {name: o, region: us-east-2, arrivals: 20/s, transactions: {reads: 2, writes: 2}, keys: {space: 30000, table: t}, timeout: 2s}
faults:
  - {id: f, at: 10s, for: 20s, impair: {isolate: [{role: crossbar, zone: us-east-1a}], delay: 300ms}}
