dsqlsim: 1
name: d2-split-votes
question: How often does the first election fail because of a split vote?
# With latency l = 0.2 of the timeout range and s = 4 of 5: P(Bin(s, l) >= s - 2) = 0.1808. A gap above 2.4 s means a second term.
duration: 15s
repeat: 100000
preset: ideal
topology: {regions: {us-east-1: {zones: 5}}}
network: {zone: 200ms}
settings:
  journal.replicas: 5
  journal.quorum: 3
  adjudicator.election-timeout: 1000ms..2000ms
  adjudicator.keepalive-interval: 450ms
workload:
  - {name: idle, arrivals: 1/h, transactions: {writes: 1, blind: true}, retry: none}
faults:
  - {id: crash, at: 5s, zone-outage: us-east-1a}
