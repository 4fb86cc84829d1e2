# seed: 32007289
# features: {"application":"hosted","architecture":"dsql-multi-region","fault":"dns","length":"repeating","loop":"crowd","mix":"reads","pool":"hikaricp","retry":"custom","routing":"own","timeout":"deadline","users":"remote","workloads":"one"}
# draws: ["45s","5s","15","",", disruption: region","slow: {role: query-processor, factor: x1}"]
dsqlsim: 1
duration: 120s
warmup: 8s
seed: 32007289
isolation: snapshot
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], shards: 1, partitions: 1}
settings: {backup.stop-writes: on, operator.decision-time: 3m, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-2, clients: {count: 78, think: exponential(10s)}, transactions: {reads: 2, work: 300ms}, keys: {table: orders, space: 2000}, connections: {pool: 4}, client: hikaricp, begin: separate, deadline: 12s, retry: {attempts: 6, base: 50ms, cap: 2s, jitter: additive, jitter-share: 50%, token-bucket: {capacity: 20, refill: 1/s, refill-per-success: 0.1}}, application: {standby: none}}
# fault:
faults:
  - {id: first, at: 20000ms, for: 7s, every: 30s, count: 2, dns: {what: stale, target: us-east-2}}
