# seed: 22008941
# features: {"application":"external","architecture":"self-managed","fault":"load","length":"brief","loop":"crowd","mix":"writes","pool":"hikaricp","retry":"none","standby":"none","timeout":"deadline","workloads":"two"}
# draws: ["10s","0s","33","",", disruption: region","impair: {between: [[us-east-1a], [us-east-1b]], delay: 0ms}"]
dsqlsim: 1
duration: 120s
warmup: 1s
seed: 22008941
isolation: snapshot
topology: {architecture: self-managed, regions: [us-east-1], shards: 1, partitions: 2}
settings: {backup.assumed-size: 200MB, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  self-managed.data-size: 1MB, self-managed.standby: none, self-managed.standbys: 2, self-managed.sync-strict: off}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, zone: us-east-1b, clients: {count: 67, think: exponential(10s)}, transactions: {reads: 1, writes: 1, work: 300ms}, keys: {table: orders, space: 2000}, connections: {pool: 4}, client: [dsql-jdbc, hikaricp], begin: separate, deadline: 12s, retry: none, application: external}
  - {name: jobs, region: us-east-1, clients: {count: 2, think: 1s}, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
faults:
  - {id: first, at: 20000ms, for: 8s, load: {workload: app, factor: x4}}
