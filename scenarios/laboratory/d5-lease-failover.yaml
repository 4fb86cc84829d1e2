dsqlsim: 1
name: d5-lease-failover
question: How long is a shard without a leader when standbys wait for the lease to expire?
# Remaining lease U(9, 10) s + next poll U(0, 500) ms + 40 ms: mean 9790 ms, sd 322.7, range 9040 to 10540.
duration: 24s
repeat: 20000
preset: ideal
topology: {regions: {us-east-1: {zones: 2}}}
settings:
  journal.replicas: 2
  journal.quorum: 2
  adjudicator.election-trigger: lease
  adjudicator.lease: 10s
  adjudicator.lease-renewal: 1s
  adjudicator.poll-interval: 500ms
  adjudicator.election-time: 40ms
workload:
  - {name: idle, arrivals: 1/h, transactions: {writes: 1, blind: true}, retry: none}
faults:
  - {id: crash, at: 12s, crash: {role: adjudicator-leader, shard: 0}}
