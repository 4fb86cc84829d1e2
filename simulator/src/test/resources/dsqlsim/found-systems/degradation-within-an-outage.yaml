# seed: 613014456
# features: {"application":"hosted","architecture":"self-managed","fault":"load","length":"long","loop":"crowd","mix":"reads","pool":"small","retry":"custom","standby":"sync","timeout":"deadline","workloads":"two"}
# draws: ["2238","  - {id: flap, at: 50s, for: 1s, every: 7s, count: 5, crash: {zone: us-east-1b}}\n","  - {id: second, at: 22238ms, for: 3s, impair: {between: [[us-east-1a], [us-east-1b]], delay: 2s, clients: true, share: 50%}}\n","5s"]
dsqlsim: 1
duration: 120s
warmup: 1s
seed: 613014456
isolation: snapshot
topology: {architecture: self-managed, regions: [us-east-1], shards: 1, partitions: 2}
settings: {operator.decision-time: 3m, aurora-global.forwarding-share: 10%, application.zonal-shift: 15s, backup.start-window: 1h, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  self-managed.data-size: 1MB, self-managed.standby: sync, self-managed.standbys: 2, self-managed.sync-strict: off, self-managed.timer-limits: off, self-managed.failover: automatic, self-managed.proxy: off, application.keep-alive: 10s}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, clients: {count: 79, think: exponential(10s)}, transactions: {reads: 2, work: 300ms}, keys: {table: orders, space: 2000}, connections: {pool: 5, wait: 10s, max-age: 0s}, deadline: 12s, retry: {attempts: 6, base: 100ms, cap: 4s, jitter: equal}, application: {standby: none}}
  - {name: jobs, region: us-east-1, clients: {count: 2, think: 1s}, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
faults:
  - {id: first, at: 20000ms, for: 42s, load: {workload: app, factor: x1}}
