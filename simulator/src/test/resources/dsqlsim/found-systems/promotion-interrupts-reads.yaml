# seed: 1300734609
# features: {"application":"external","architecture":"aurora-global","driver":"dns","fault":"region-outage","forwarding":"off","length":"permanent","loop":"closed","mix":"reads","pool":"default","reads":"reader","retry":"default","routing":"client","timeout":"deadline","users":"remote","workloads":"one"}
# draws: ["10"]
dsqlsim: 1
duration: 120s
warmup: 1s
seed: 1300734609
isolation: snapshot
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
settings: {backup.stop-writes: on, operator.decision-time: 3m, aurora.acu-range: 8..64, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, aurora.driver: dns, aurora.readers: 2, aurora-global.write-forwarding: off, application.keep-alive: 10s}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-2, zone: us-east-2a, clients: {count: 3, think: 300ms}, transactions: {reads: 2, work: 200ms}, keys: {table: orders, space: 2000}, deadline: 12s, routing: {failover: [us-east-1], reads: reader}, application: external}
# fault:
faults:
  - {id: first, at: 20000ms, region-outage: us-east-1}
