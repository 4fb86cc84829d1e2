# CauseReplayTest tests the inferred cause of this system. Its outage is charged to the fault, whose end only happens to precede the failover.
# seed: 211008761
# features: {"application":"hosted","architecture":"self-managed","fault":"disk","length":"repeating","loop":"closed","mix":"mixed","pool":"small","retry":"default","standby":"async","timeout":"attempt","workloads":"one"}
# draws: []
dsqlsim: 1
duration: 120s
warmup: 8s
seed: 211008761
isolation: serializable
topology: {architecture: self-managed, regions: [us-east-1], shards: 1, partitions: 2}
settings: {operator.decision-time: 3m, backup.start-window: 1h, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  self-managed.data-size: 1MB, self-managed.standby: async, self-managed.standbys: 2, self-managed.follow-time: 1s, self-managed.failover: automatic, self-managed.proxy: off}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, clients: {count: 2, think: exponential(500ms)}, transactions: [{name: browse, weight: 2, reads: 2, work: 20ms}, {name: order, weight: 2, reads: 1, for-update: 1, writes: 1, statements: 2, work: 20ms}], keys: {table: orders, space: 2000}, connections: {pool: 5, dead-after: 20s}, timeout: 2s, application: {standby: none}, autocommit: true}
# fault:
faults:
  - {id: first, at: 20000ms, for: 8s, every: 30s, count: 2, disk: {role: database, zone: us-east-1a, lose: true}}
