# seed: 1527014429
# features: {"application":"hosted","architecture":"self-managed","fault":"random","loop":"closed","mix":"mixed","pool":"hikaricp","retry":"none","standby":"sync","timeout":"attempt","workloads":"two"}
# draws: ["71","5","$0","work: \"uniform(0s, 3s)\"","12s","retry: none","2000"]
dsqlsim: 1
duration: 120s
warmup: 1s
seed: 1527014429
isolation: serializable
topology: {architecture: self-managed, regions: [us-east-1], shards: 1, partitions: 2}
settings: {backup.assumed-size: 200MB, application.zonal-shift: 15s, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  self-managed.data-size: 1MB, self-managed.standby: sync, self-managed.standbys: 2, self-managed.sync-strict: off, self-managed.failover: automatic}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, clients: {count: 1, think: 1s}, transactions: [{name: browse, weight: 2, reads: 2, work: 0ms}, {name: order, weight: 2, writes: 1, blind: true, work: 0ms}], keys: {table: orders, space: 2000}, client: hikaricp, timeout: 15s, retry: none, application: {standby: none}}
  - {name: jobs, region: us-east-1, arrivals: 2/s, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
faults:
  - {id: first, at: 20000ms, for: 11s, random: {kinds: [crash, pause, partition], mtbf: 4s, mttr: 4s, budget: any}}
