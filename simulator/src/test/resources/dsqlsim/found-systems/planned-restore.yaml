# seed: 1527014537
# features: {"application":"hosted","architecture":"self-managed","fault":"restore","loop":"closed","mix":"mixed","pool":"small","retry":"custom","standby":"sync","timeout":"deadline","workloads":"one"}
# draws: ["10"]
dsqlsim: 1
duration: 120s
warmup: 8s
seed: 1527014537
isolation: snapshot
topology: {architecture: self-managed, regions: [us-east-1], shards: 1, partitions: 1}
settings: {operator.decision-time: 70s, aurora-global.forwarding-share: 10%, backup.start-window: 1h, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  self-managed.data-size: 1MB, self-managed.standby: sync, self-managed.failover: automatic, self-managed.proxy: off}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, clients: {count: 1, think: 300ms}, transactions: [{name: browse, weight: 2, reads: 2, work: 0ms}, {name: order, weight: 2, reads: 1, for-update: 1, writes: 1, statements: 2, work: 0ms}], keys: {table: orders, space: 2000}, connections: {pool: 5}, deadline: 12s, retry: {attempts: 6, base: 100ms, cap: 4s, jitter: equal}, application: {standby: none}}
# fault:
faults:
  - {id: first, at: 20000ms, disruption: zone, restore: {from: backup, point: latest}}
