dsqlsim: 1
name: lost-and-sent-again
question: Does a lost datagram get through when it is sent again?
duration: 50s
seed: 1
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1}
workload:
  - {name: one, region: us-east-1, clients: {count: 12, think: 100ms}, transactions: {reads: 1, writes: 1}, keys: {space: 20000, table: t}}
faults:
  - {id: f, at: 15s, for: 20s, impair: {isolate: [{role: adjudicator-leader, shard: 0}], loss: 20%, datagrams: true}}
