# CauseReplayTest tests the inferred cause of this system. A longer fault is detected and starts a restore, which shortens the outage.
# seed: 613009480
# features: {"application":"external","architecture":"self-managed","fault":"crash","length":"repeating","loop":"crowd","mix":"writes","pool":"default","retry":"custom","standby":"none","timeout":"attempt","workloads":"two"}
# draws: []
dsqlsim: 1
duration: 120s
warmup: 1s
seed: 613009480
isolation: snapshot
topology: {architecture: self-managed, regions: [us-east-1], shards: 1, partitions: 2}
settings: {backup.assumed-size: 200MB, operator.decision-time: 70s, backup.start-window: 1h, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  self-managed.data-size: 1MB, self-managed.standby: none, application.keep-alive: 10s}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, clients: {count: 75, think: 10s}, transactions: {reads: 1, writes: 1, work: 300ms}, keys: {table: orders, space: 2000}, connections: {pool: 4}, timeout: 15s, retry: {attempts: 6, delay: 500ms}, application: external}
  - {name: jobs, region: us-east-1, arrivals: 2/s, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
faults:
  - {id: first, at: 20000ms, for: 8s, every: 30s, count: 2, crash: {role: database}}
