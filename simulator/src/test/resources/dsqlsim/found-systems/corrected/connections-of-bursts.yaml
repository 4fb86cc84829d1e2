# seed: 211013140
# features: {"application":"external","architecture":"aurora-global","driver":"dns","fault":"partition","forwarding":"session","length":"repeating","loop":"crowd","mix":"mixed","pool":"default","reads":"reader","retry":"default","routing":"dns","timeout":"deadline","users":"remote","workloads":"one"}
# draws: []
dsqlsim: 1
duration: 120s
warmup: 1s
seed: 211013140
isolation: snapshot
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
settings: {backup.stop-writes: on, backup.assumed-size: 200MB, aurora.dns-ttl: 2s, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, aurora.driver: dns, aurora.standby-reads: off, aurora-global.write-forwarding: session, application.keep-alive: 10s}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-2, clients: {count: 70, think: 10s}, transactions: [{name: browse, weight: 2, reads: 2, work: 300ms}, {name: order, weight: 2, reads: 1, writes: 1, work: 300ms}], keys: {table: orders, space: 2000}, connections: {pool: 4}, deadline: 12s, routing: {by: dns, policy: latency, failover: [us-east-1], reads: reader}, autocommit: true}
# fault:
monitoring: [{region: us-east-2, watches: us-east-1, probe: read, every: 1m, alarm: {period: 1m, breaching: 1 of 1}, notification: 1s, reaction: 2s, action: {take-out: us-east-1}}]
faults:
  - {id: first, at: 20000ms, for: 4s, every: 30s, count: 2, partition: {between: [[us-east-1], [us-east-2]], clients: true}}
