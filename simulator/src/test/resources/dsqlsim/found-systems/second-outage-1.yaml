# seed: 31007510
# features: {"application":"hosted","architecture":"self-managed","fault":"disk","length":"permanent","loop":"closed","mix":"writes","pool":"hikaricp","retry":"custom","standby":"sync","timeout":"deadline","workloads":"one"}
# draws: ["1"]
dsqlsim: 1
duration: 120s
warmup: 0s
seed: 31007510
isolation: serializable
topology: {architecture: self-managed, regions: [us-east-1], shards: 1, partitions: 2}
settings: {backup.stop-writes: on, network.connect-round-trips: 7, application.zonal-shift: 15s, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  self-managed.data-size: 1MB, self-managed.standby: sync, application.keep-alive: 10s}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, clients: {count: 4, think: 1s}, transactions: {writes: 1, blind: true, work: 200ms}, keys: {table: orders, space: 2000}, client: hikaricp, begin: separate, deadline: 12s, timeout: 3s, retry: {attempts: 2, base: 50ms, cap: 2s, jitter: additive, jitter-share: 50%, token-bucket: {capacity: 20, refill: 1/s, refill-per-success: 0.1}}, application: {standby: none}, autocommit: true}
# fault:
faults:
  - {id: first, at: 20000ms, disk: {role: database, slow: x1000}}
