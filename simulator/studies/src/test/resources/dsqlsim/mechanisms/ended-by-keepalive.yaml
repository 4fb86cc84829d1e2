# A server ends a session whose client it does not reach: that one never heard of it.
dsqlsim: 1
name: ended-by-keepalive
duration: 200s
topology: {architecture: aurora-multi-az, regions: [us-east-1], shards: 2}
workload:
  - {name: w1, region: us-east-1, arrivals: 1.5/s, transactions: {writes: 1, work: 500ms}, keys: {space: 300, table: t}, connections: {pool: 1}}
faults:
  - {at: 10s, for: 30s, partition: {isolate: [us-east-1], clients: true}}
settings: {engine.keepalive: 10s}
