# seed: 47001446
# features: {"application":"external","architecture":"dsql-single-region","fault":"crash","length":"repeating","loop":"closed","mix":"writes","pool":"hikaricp","retry":"none","timeout":"deadline","workloads":"one"}
# draws: []
dsqlsim: 1
duration: 120s
warmup: 8s
seed: 47001446
isolation: serializable
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1, partitions: 2}
settings: {backup.assumed-size: 200MB, network.connect-round-trips: 7, backup.start-window: 1h, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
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
  - {name: app, region: us-east-1, clients: {count: 4, think: exponential(500ms)}, transactions: {reads: 1, for-update: 1, writes: 1, statements: 2, work: 200ms}, keys: {table: orders, space: 2000}, client: [dsql-jdbc, hikaricp], deadline: 12s, retry: none, application: external}
# fault:
faults:
  - {id: first, at: 20000ms, for: 4s, every: 30s, count: 2, crash: {role: journal}}
