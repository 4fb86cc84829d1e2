# seed: 338
# features: {"application":"hosted","architecture":"aurora-global","driver":"wrapper","fault":"slow","forwarding":"session","length":"permanent","loop":"closed","mix":"reads","pool":"default","reads":"writer","retry":"custom","routing":"client","timeout":"deadline","users":"remote","workloads":"two"}
# draws: ["0","3","3"]
dsqlsim: 1
duration: 120s
warmup: 8s
seed: 338
isolation: snapshot
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
settings: {backup.stop-writes: on, backup.start-window: 1h, aurora.acu-range: 8..64, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, aurora.driver: wrapper, aurora-global.write-forwarding: session, application.keep-alive: 10s}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-2, clients: {count: 3, think: exponential(500ms)}, transactions: {reads: 2, work: 200ms}, keys: {table: orders, space: 2000}, deadline: 12s, retry: {attempts: 6, base: 50ms, cap: 2s, jitter: additive, jitter-share: 50%}, routing: {home: us-east-1, failover: [us-east-2], reads: writer}, application: {standby: none}, begin: with-statement}
  - {name: jobs, region: us-east-1, clients: {count: 2, think: 1s}, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
faults:
  - {id: first, at: 20000ms, slow: {role: reader, factor: x10}}
