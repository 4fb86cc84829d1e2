dsqlsim: 1
name: etcd-election
question: How long do writes pause when the leader fails, if each of three members can lead?
# Each zone is one member of etcd: one adjudicator, one journal replica and one copy of the data.
repeat: 100
duration: 8s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1}
network: {us-east-1a - us-east-1b: 30ms, us-east-1a - us-east-1c: 70ms, us-east-1b - us-east-1c: 60ms}
settings:
  adjudicator.keepalive-interval: 100ms
  adjudicator.election-timeout: 900ms..1900ms  # etcd counts 10 to 19 ticks of 100 ms, and its first tick comes early
  adjudicator.lease: 500ms                     # etcd has none; these three are the defaults for several regions
  adjudicator.lease-renewal: 50ms
  query-processor.commit-timeout: 300ms
  health.detector: off
workload:
  - {name: a, zone: us-east-1a, arrivals: 30/s, transactions: {inserts: 1}, autocommit: true, retry: none}
  - {name: b, zone: us-east-1b, arrivals: 30/s, transactions: {inserts: 1}, autocommit: true, retry: none}
faults: [{id: leader, at: 2s, zone-outage: us-east-1a}]
