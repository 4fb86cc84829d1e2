# All adjudicators restart together, so none knows where the leader was (Succession.mayStandAfterRestart).
dsqlsim: 1
name: restarted-shard
duration: 10s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 2, partitions: 1}
workload:
  - {name: app, region: us-east-1, arrivals: 20/s, transactions: {reads: 1, writes: 1}, timeout: 2s}
faults:
  - {at: 1s, for: 100ms, every: 2s, count: 3, crash: {role: adjudicator}}
settings:
  adjudicator.promise-interval: 20ms
  adjudicator.leader-placement: us-east-1
