# seed: 211001937
# features: {"application":"external","architecture":"self-managed","fault":"pause","length":"long","loop":"open","mix":"reads","pool":"small","retry":"default","standby":"async","timeout":"none","workloads":"one"}
# draws: ["  - {id: first, at: 20000ms, zone-outage: us-east-1a}\n",""]
dsqlsim: 1
duration: 120s
warmup: 8s
seed: 211001937
isolation: snapshot
topology: {architecture: self-managed, regions: [us-east-1], shards: 1, partitions: 2}
settings: {operator.decision-time: 3m, application.zonal-shift: 15s, backup.start-window: 1h, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  self-managed.data-size: 1MB, self-managed.standby: async, self-managed.standbys: 2, self-managed.failover: automatic, application.keep-alive: 10s}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, arrivals: 9/s, transactions: {reads: 2, work: 0ms}, keys: {table: orders, space: 2000}, connections: {pool: 5, wait: 10s}, autocommit: true}
# fault:
faults:
  - {id: first, at: 20000ms, for: 36s, pause: {role: database}}
