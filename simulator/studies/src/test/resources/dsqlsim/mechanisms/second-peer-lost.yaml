dsqlsim: 1
name: second-peer-lost
question: Ohio is evicted and returns, but Virginia fails for good before the readmission. Do Ohio and Oregon resume?
duration: 22s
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
  - {id: ohio, at: 2s, for: 4s, region-outage: us-east-2}
  - {id: virginia, at: 6s, region-outage: us-east-1}
