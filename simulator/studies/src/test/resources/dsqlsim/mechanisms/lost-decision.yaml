dsqlsim: 1
name: lost-decision
question: Oregon decides to evict Ohio and is isolated before the others learn it. Do they refrain from evicting Oregon too?
duration: 18s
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
  - {id: cut, at: 2s, for: 1600ms, partition: {between: [us-east-1, us-east-2]}}
  - {id: ohio-does-not-propose, at: 2s, for: 1600ms, crash: {role: control-plane, region: us-east-2}}
  - {id: voter-isolated, at: 3500ms, for: 5s, partition: {isolate: [us-west-2]}}
