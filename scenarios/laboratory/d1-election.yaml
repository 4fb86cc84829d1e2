dsqlsim: 1
name: d1-election
question: How long is a shard without a leader when election timeouts are spread widely enough to avoid split votes?
# Raft dissertation: base + range/(s+1) + 2L - heartbeat/2 = 1000 + 1000/5 + 2 - 250 = 952 ms, with s = 4 of 5 servers available.
duration: 11s
repeat: 20000
preset: ideal
topology: {regions: {us-east-1: {zones: 5}}}
network: {zone: 1ms}
settings:
  journal.replicas: 5
  journal.quorum: 3
  adjudicator.election-timeout: 1000ms..2000ms
  adjudicator.keepalive-interval: 500ms
workload:
  - {name: idle, arrivals: 1/h, transactions: {writes: 1, blind: true}, retry: none}
faults:
  - {id: crash, at: 5s, zone-outage: us-east-1a}
