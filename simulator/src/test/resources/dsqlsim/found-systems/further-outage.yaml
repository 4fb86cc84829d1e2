# seed: 63002825
# features: {"application":"hosted","architecture":"aurora-multi-az","driver":"proxy","fault":"load","length":"permanent","loop":"crowd","mix":"mixed","pool":"default","reads":"reader","retry":"none","timeout":"none","workloads":"two"}
# draws: ["6"]
dsqlsim: 1
duration: 120s
warmup: 1s
seed: 63002825
isolation: snapshot
topology: {architecture: aurora-multi-az, regions: [us-east-1], shards: 1, partitions: 1}
settings: {backup.stop-writes: on, network.connect-round-trips: 7, rds.deployment: instance, rds.promotion-time: 4s, rds.minor-upgrade-time: 10s, rds.old-primary: resets, aurora.dns-ttl: 2s, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, aurora.driver: proxy, aurora.proxy-reads: any, application.keep-alive: 10s}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, clients: {count: 35, think: 15s}, transactions: [{name: browse, weight: 2, reads: 2, work: 300ms}, {name: order, weight: 2, reads: 1, for-update: 1, writes: 1, statements: 2, work: 300ms}], keys: {table: orders, space: 2000}, connections: {pool: 4}, retry: none, routing: {reads: reader}, application: {standby: none}}
  - {name: jobs, region: us-east-1, clients: {count: 2, think: 1s}, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
faults:
  - {id: first, at: 20000ms, disruption: zone, load: {workload: app, factor: x4}}
