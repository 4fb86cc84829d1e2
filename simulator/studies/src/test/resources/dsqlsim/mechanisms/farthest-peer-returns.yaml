dsqlsim: 1
name: farthest-peer-returns
question: Oregon is readmitted while Virginia and Ohio commit steadily. Does Oregon get its shard back?
duration: 9s
topology: {regions: [us-east-1, us-east-2, us-west-2], shards: 1, partitions: 1}
workload:
  - {name: virginia, region: us-east-1, arrivals: 200/s, transactions: {reads: 1, writes: 1}, timeout: 1s}
settings:
  adjudicator.leader-placement: us-west-2
  adjudicator.promise-interval: 50ms
  membership.heartbeat: 100ms
  membership.detect: 1s
  membership.vote-time: 200ms
  membership.stable-time: 1s
faults:
  - {id: oregon, at: 1s, for: 3s, partition: {isolate: [us-west-2]}}
