# seed: 433
# features: {"application":"external","architecture":"aurora-global","driver":"dns","fault":"failover","forwarding":"off","loop":"closed","mix":"writes","pool":"small","reads":"reader","retry":"none","routing":"dns","timeout":"deadline","users":"remote","workloads":"one"}
# draws: ["10s","48h","33",", for: 25s","","load: {workload: app, factor: x1}"]
dsqlsim: 1
duration: 120s
warmup: 0s
seed: 433
isolation: snapshot
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
settings: {backup.stop-writes: on, operator.decision-time: 70s, network.connect-round-trips: 7, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, aurora.driver: dns, aurora-global.write-forwarding: off, aurora-global.old-primary: refuses}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-2, clients: {count: 4, think: 1s}, transactions: {reads: 1, for-update: 1, writes: 1, statements: 2, work: 0ms}, keys: {table: orders, space: 2000}, connections: {pool: 5, wait: 10s}, deadline: 12s, retry: none, routing: {by: dns, failover: [us-east-1], reads: reader}, application: external}
# fault:
faults:
  - {id: first, at: 20000ms, failover: {to: us-east-2, decision-time: 1s}}
