# seed: 83004518
# features: {"application":"hosted","architecture":"aurora-multi-az","driver":"proxy","fault":"partition","length":"permanent","loop":"open","mix":"reads","pool":"small","reads":"reader","retry":"default","timeout":"deadline","workloads":"two"}
# draws: ["  - {id: first, at: 20000ms, for: 3s, impair: {between: [[us-east-1a], [us-east-1b]], delay: 2s, clients: true}}\n",""]
dsqlsim: 1
duration: 120s
warmup: 1s
seed: 83004518
isolation: serializable
topology: {architecture: aurora-multi-az, regions: [us-east-1], shards: 1, partitions: 2}
settings: {backup.stop-writes: on, network.connect-round-trips: 7, application.zonal-shift: 15s, aurora.dns-ttl: 2s, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, aurora.driver: proxy, application.keep-alive: 10s}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, arrivals: 5/s, transactions: {reads: 2, work: 0ms}, keys: {table: orders, space: 2000, distribution: hotspot, hot-share: 10%, hot-keys: 100}, connections: {pool: 5}, deadline: 12s, routing: {reads: reader}, application: {standby: none}}
  - {name: jobs, region: us-east-1, arrivals: 2/s, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
faults:
  - {id: first, at: 20000ms, partition: {isolate: [us-east-1], clients: true, direction: outbound}}
