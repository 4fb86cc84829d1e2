# CauseReplayTest tests the inferred cause of this system. Its outage is charged to detection, although the only instance cannot restart before the repair.
# seed: 613001154
# features: {"application":"external","architecture":"aurora-multi-az","driver":"wrapper","fault":"zone-outage","length":"brief","loop":"open","mix":"mixed","pool":"default","reads":"reader","retry":"custom","timeout":"attempt","workloads":"two"}
# draws: []
dsqlsim: 1
duration: 120s
warmup: 1s
seed: 613001154
isolation: snapshot
topology: {architecture: aurora-multi-az, regions: [us-east-1], shards: 1, partitions: 2}
settings: {backup.stop-writes: on, backup.start-window: 1h, rds.deployment: cluster, aurora.acu-range: 8..64, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, aurora.driver: wrapper, aurora.readers: 0}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, arrivals: 7/s, transactions: [{name: browse, weight: 2, reads: 2, work: 20ms}, {name: order, weight: 2, inserts: 1, work: 20ms}], keys: {table: orders, space: 2000}, timeout: 15s, retry: {attempts: 2, base: 50ms, cap: 2s, jitter: additive, jitter-share: 50%, token-bucket: {capacity: 20, refill: 1/s, refill-per-success: 0.1}}, routing: {reads: reader}, autocommit: true}
  - {name: jobs, region: us-east-1, clients: {count: 2, think: 1s}, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
faults:
  - {id: first, at: 20000ms, for: 6s, zone-outage: us-east-1a}
