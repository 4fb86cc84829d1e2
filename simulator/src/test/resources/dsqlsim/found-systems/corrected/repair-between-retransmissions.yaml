# A repair after 4 s and one after 6 s both precede the same retransmission.
dsqlsim: 1
seed: 27015000109
duration: 37s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1}
workload:
  - {client: dsql-node-postgres, clients: {count: 12, think: exponential(500ms)}, connections: {pool: 30}, keys: {space: 100000}, name: app, region: us-east-1, transactions: {reads: 1, writes: 1}}
faults:
  - {at: 7s, for: 4s, partition: {between: [us-east-1a, us-east-1b]}}
