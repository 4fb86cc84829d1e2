# CauseReplayTest tests the inferred cause of this system. Its outage is charged to client rerouting, but ends with the repair.
# seed: 727013800
# features: {"application":"external","architecture":"active-active-lww","fault":"disk","length":"brief","loop":"closed","mix":"writes","pool":"default","retry":"custom","routing":"client","timeout":"deadline","users":"home","workloads":"two"}
# draws: []
dsqlsim: 1
duration: 120s
warmup: 1s
seed: 727013800
isolation: snapshot
topology: {architecture: active-active-lww, regions: [us-east-1, us-east-2], shards: 1, partitions: 1}
settings: {adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, active-active-lww.write-quorum: 1}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, clients: {count: 3, think: 1s}, transactions: {reads: 1, writes: 1, work: 0ms}, keys: {table: orders, space: 2000}, deadline: 12s, retry: {attempts: 30, base: 100ms, cap: 4s, jitter: equal}, routing: {home: us-east-2, failover: [us-east-1]}, application: external}
  - {name: jobs, region: us-east-1, arrivals: 2/s, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
faults:
  - {id: first, at: 20000ms, for: 16s, disk: {role: replica, stall: true}}
