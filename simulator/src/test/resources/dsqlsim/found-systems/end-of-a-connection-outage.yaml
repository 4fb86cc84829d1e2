# seed: 613010571
# features: {"application":"hosted","architecture":"self-managed","fault":"impair","length":"repeating","loop":"closed","mix":"reads","pool":"default","retry":"default","standby":"sync","timeout":"attempt","workloads":"two"}
# draws: ["66"]
dsqlsim: 1
duration: 120s
warmup: 0s
seed: 613010571
isolation: snapshot
topology: {architecture: self-managed, regions: [us-east-1], shards: 1, partitions: 1}
settings: {backup.assumed-size: 200MB, operator.decision-time: 70s, application.zonal-shift: 15s, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  self-managed.data-size: 1MB, self-managed.standby: sync}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, clients: {count: 3, think: exponential(500ms)}, transactions: {reads: 2, work: 20ms}, keys: {table: orders, space: 2000}, timeout: 15s, application: {standby: none}}
  - {name: jobs, region: us-east-1, arrivals: 2/s, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
faults:
  - {id: first, at: 20000ms, for: 4s, every: 30s, count: 2, disruption: zone, impair: {between: [[us-east-1a], [us-east-1b]], delay: 300ms, jitter: 50ms, clients: true, share: 50%}}
