# seed: 33008705
# features: {"application":"external","architecture":"dsql-single-region","fault":"impair","length":"long","loop":"closed","mix":"writes","pool":"small","retry":"custom","timeout":"attempt","workloads":"two"}
# draws: ["3"]
dsqlsim: 1
duration: 120s
warmup: 1s
seed: 33008705
isolation: snapshot
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1, partitions: 1}
settings: {network.connect-round-trips: 7, application.zonal-shift: 15s, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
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
  - {name: app, region: us-east-1, clients: {count: 4, think: exponential(500ms)}, transactions: {reads: 1, for-update: 1, writes: 1, statements: 2, work: 0ms}, keys: {table: orders, space: 2000}, connections: {pool: 5, idle-timeout: 5s, on-read-only: keep}, timeout: 15s, retry: {attempts: 30, delay: 500ms}}
  - {name: jobs, region: us-east-1, arrivals: 2/s, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
faults:
  - {id: first, at: 20000ms, for: 51s, impair: {isolate: [us-east-1a], loss: 30%, clients: true}}
