# seed: 1801009904
# features: {"application":"hosted","architecture":"self-managed","fault":"hot-keys","length":"permanent","loop":"closed","mix":"mixed","pool":"default","retry":"custom","standby":"sync","timeout":"attempt","workloads":"one"}
# draws: ["66"]
dsqlsim: 1
duration: 120s
warmup: 0s
seed: 1801009904
isolation: serializable
topology: {architecture: self-managed, regions: [us-east-1], shards: 1, partitions: 2}
settings: {backup.assumed-size: 200MB, network.connect-round-trips: 7, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  self-managed.data-size: 1MB, self-managed.standby: sync, self-managed.sync-strict: off, self-managed.failover: automatic}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, clients: {count: 2, think: 300ms}, transactions: [{name: browse, weight: 2, reads: 2, work: 200ms}, {name: order, weight: 2, reads: 1, writes: 1, work: 200ms}], keys: {table: orders, space: 2000}, timeout: 2s, retry: {attempts: 30, delay: 500ms, token-bucket: {capacity: 20, refill: 1/s, refill-per-success: 0.1}}, application: {standby: none}}
# fault:
faults:
  - {id: first, at: 20000ms, disruption: zone, hot-keys: {workload: app, table: orders, share: 100%, keys: 1}}
