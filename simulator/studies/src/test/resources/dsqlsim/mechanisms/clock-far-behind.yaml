# By the leader's clock, the slow transactions are within the conflict window. The commits that they conflict with are already forgotten.
dsqlsim: 1
name: clock-far-behind
duration: 392s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1, partitions: 1}
settings: {adjudicator.conflict-window: 10s, adjudicator.promise-interval: 200ms, limits.transaction-age: unlimited}
workload:
  - {name: slow, clients: {count: 3}, transactions: {writes: 1, work: 390s}, keys: {table: t, space: 300}}
  - {name: app, arrivals: 1/s, transactions: {writes: 1}, keys: {table: t, space: 300}, timeout: 2s}
faults:
  - {at: 390s, for: 1s, clock: {role: adjudicator, lie: -385s}}
