# Datagrams that close connections are lost: the endpoint counted those for ever.
dsqlsim: 1
name: sessions-leak
duration: 90s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 2}
workload:
  - {name: w1, region: us-east-1, arrivals: 100/s, transactions: {reads: 1, writes: 2}, keys: {space: 5000, table: t}, timeout: 300ms}
faults:
  - {at: 10s, for: 40s, impair: {isolate: [us-east-1], clients: true, loss: 40%, datagrams: true}}
settings: {router.max-connections: 150}
