# Give this file to 'run'. The phase of the cause is right, but it does not name the timer that ends it, so no replay tests it.
# seed: 727014424
# features: {"application":"external","architecture":"self-managed","fault":"zone-outage","length":"long","loop":"crowd","mix":"mixed","pool":"default","retry":"default","standby":"sync","timeout":"attempt","workloads":"two"}
# draws: []
dsqlsim: 1
duration: 120s
warmup: 1s
seed: 727014424
isolation: snapshot
topology: {architecture: self-managed, regions: [us-east-1], shards: 1, partitions: 2}
settings: {backup.stop-writes: on, backup.assumed-size: 200MB, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  self-managed.data-size: 1MB, self-managed.standby: sync, self-managed.sync-strict: off, self-managed.failover: automatic, self-managed.proxy: off, application.keep-alive: 10s}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, zone: us-east-1a, clients: {count: 70, think: 10s}, transactions: [{name: browse, weight: 2, reads: 2, work: 300ms}, {name: order, weight: 2, let: {id: 'random(1, 2000)'}, steps: [{update: orders(id)}, {insert: audit}, {work: 300ms}]}], keys: {table: orders, space: 2000}, connections: {pool: 4}, timeout: 2s, application: external, autocommit: true}
  - {name: jobs, region: us-east-1, arrivals: 2/s, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
faults:
  - {id: first, at: 20000ms, for: 44s, zone-outage: us-east-1b}
