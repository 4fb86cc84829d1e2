# seed: 1970313231
# features: {"application":"external","architecture":"aurora-multi-az","driver":"dns","fault":"region-outage","length":"long","loop":"closed","mix":"mixed","pool":"default","reads":"reader","retry":"custom","timeout":"attempt","workloads":"one"}
# draws: ["2788","  - {id: second, at: 22788ms, for: 23s, region-outage: us-east-1}\n","5s"]
dsqlsim: 1
duration: 120s
warmup: 8s
seed: 1970313231
isolation: snapshot
topology: {architecture: aurora-multi-az, regions: [us-east-1], shards: 1, partitions: 1}
settings: {operator.decision-time: 70s, aurora-global.forwarding-share: 10%, rds.deployment: instance, rds.promotion-time: 4s, rds.minor-upgrade-time: 10s, aurora.acu-range: 8..64, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, aurora.driver: dns, application.keep-alive: 10s}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, clients: {count: 1, think: 300ms}, transactions: [{name: browse, weight: 2, reads: 2, work: 200ms}, {name: order, weight: 2, reads: 1, for-update: 1, writes: 1, statements: 2, work: 200ms}], keys: {table: orders, space: 2000, distribution: zipf, skew: 0.3}, timeout: 2s, retry: {attempts: 6, delay: 500ms}, routing: {reads: reader}, application: external}
# fault:
faults:
  - {id: first, at: 20000ms, for: 35s, region-outage: us-east-1}
