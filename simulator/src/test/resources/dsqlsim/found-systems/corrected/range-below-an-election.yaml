# seed: 727001276
# features: {"application":"hosted","architecture":"dsql-single-region","fault":"hot-keys","length":"repeating","loop":"crowd","mix":"reads","pool":"hikaricp","retry":"custom","timeout":"deadline","workloads":"two"}
# draws: ["31","timer"]
dsqlsim: 1
duration: 120s
warmup: 8s
seed: 727001276
isolation: snapshot
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1, partitions: 1}
settings: {application.zonal-shift: 15s, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, application.keep-alive: 10s}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, clients: {count: 73, think: 10s}, transactions: {reads: 2, work: 300ms}, keys: {table: orders, space: 2000}, connections: {pool: 4}, client: [dsql-jdbc, hikaricp], deadline: 12s, retry: {attempts: 6, base: 100ms, cap: 4s, jitter: equal, token-bucket: {capacity: 20, refill: 1/s, refill-per-success: 0.1}}, application: {standby: none}}
  - {name: jobs, region: us-east-1, clients: {count: 2, think: 1s}, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
faults:
  - {id: first, at: 20000ms, for: 5s, every: 30s, count: 2, hot-keys: {workload: app, table: orders, share: 50%, keys: 1}}
