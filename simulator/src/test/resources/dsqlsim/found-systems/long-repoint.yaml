# seed: 47001596
# features: {"application":"external","architecture":"self-managed","fault":"bad-write","loop":"crowd","mix":"reads","pool":"default","retry":"none","standby":"async","timeout":"deadline","workloads":"one"}
# draws: []
dsqlsim: 1
duration: 120s
warmup: 0s
seed: 47001596
isolation: snapshot
topology: {architecture: self-managed, regions: [us-east-1], shards: 1, partitions: 2}
settings: {operator.decision-time: 70s, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  self-managed.data-size: 1MB, self-managed.standby: async, self-managed.follow-time: 1s, self-managed.failover: automatic, application.keep-alive: 10s}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, clients: {count: 79, think: 10s}, transactions: {reads: 2, work: 300ms}, keys: {table: orders, space: 2000}, connections: {pool: 4}, deadline: 12s, retry: none, begin: with-statement}
# fault:
faults:
  - {id: first, at: 20000ms, bad-write: {table: orders}}
  - {id: first-response, at: 21900ms, restore: {from: backup, decision-time: 3s}}
