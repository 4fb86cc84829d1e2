dsqlsim: 1
name: field-global-lag
question: How far is a secondary region behind one client that inserts as fast as it can, and how fast is that?
# A game day's first drill: one client inserts for a minute, from Virginia to Oregon.
repeat: 21
duration: 60s
warmup: 1s
topology: {architecture: aurora-global, regions: [us-east-1, us-west-2]}
settings: {aurora.readers: 0}
workload:
  - {name: app, region: us-east-1, clients: 1, transactions: {inserts: 1}, autocommit: true}
