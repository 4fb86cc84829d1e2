dsqlsim: 1
name: withdrawn-proposal
question: A link recovers while the third peer still votes. Does every region remain a member?
duration: 12s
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
  - {id: cut, at: 2s, for: 1300ms, partition: {between: [us-east-1, us-east-2]}}
