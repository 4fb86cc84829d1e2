dsqlsim: 1
name: needed-link
question: Two peers with leaders lose their link for a long time. Is one evicted, once, and readmitted only when the link recovers?
duration: 20s
topology: {regions: [us-east-1, us-east-2, us-west-2], shards: 3}
workload:
  - {name: virginia, region: us-east-1, arrivals: 10/s, transactions: {reads: 1, writes: 1}, timeout: 1s}
  - {name: oregon, region: us-west-2, arrivals: 10/s, transactions: {reads: 1, writes: 1}, timeout: 1s}
settings:
  adjudicator.promise-interval: 50ms
  membership.heartbeat: 100ms
  membership.detect: 1s
  membership.vote-time: 1s
  membership.stable-time: 1s
faults:
  - {id: cut, at: 2s, for: 9s, partition: {between: [us-east-1, us-east-2]}}
