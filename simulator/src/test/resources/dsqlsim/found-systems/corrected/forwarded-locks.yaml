# The primary keeps the row locks of a forwarded session whose region is lost.
# seed: 27015000725
# features: {"application":"standby","architecture":"aurora-global","driver":"dns","fault":"hot-keys","forwarding":"session","length":"long","loop":"closed","mix":"writes","pool":"default","reads":"writer","retry":"none","routing":"own","timeout":"deadline","users":"remote","workloads":"one"}
# draws: []
dsqlsim: 1
duration: 120s
warmup: 1s
seed: 27015000725
isolation: snapshot
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 1}
settings: {operator.decision-time: 20s, measure.pass-share: 75%, network.connect-round-trips: 7, application.zonal-shift: 15s, aurora.dns-ttl: 2s, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, aurora.driver: dns, aurora.standby-reads: off, aurora-global.write-forwarding: session}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-2, clients: {count: 2, think: 300ms}, transactions: {writes: 2, work: 200ms}, keys: {table: orders, space: 2000}, deadline: 12s, retry: none, routing: {reads: writer}, application: {standby: us-east-1, switch: accelerator, probe: deep}, autocommit: true}
# fault:
faults:
  - {id: first, at: 20000ms, for: 40s, hot-keys: {workload: app, table: orders, share: 100%, keys: 1}}
