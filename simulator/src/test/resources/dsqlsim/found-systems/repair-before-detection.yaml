# CauseReplayTest tests the inferred cause of this system. The repair ends an outage that is charged to detection.
# seed: 47004016
# features: {"application":"external","architecture":"aurora-global","driver":"dns","fault":"hot-keys","forwarding":"session","length":"long","loop":"crowd","mix":"reads","pool":"small","reads":"reader","retry":"none","routing":"client","timeout":"none","users":"home","workloads":"one"}
# draws: ["  - {id: first, at: 20000ms, for: 13s, zone-outage: us-east-2a}\n"]
dsqlsim: 1
duration: 120s
warmup: 1s
seed: 47004016
isolation: snapshot
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
settings: {backup.stop-writes: on, application.zonal-shift: 15s, backup.start-window: 1h, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, aurora.driver: dns, aurora.readers: 2, aurora-global.write-forwarding: session}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, clients: {count: 76, think: 10s}, transactions: {reads: 2, work: 300ms}, keys: {table: orders, space: 2000}, connections: {pool: 5, connect-timeout: 2s, idle-timeout: 5s}, retry: none, routing: {home: us-east-2, failover: [us-east-1], reads: reader}, application: external}
# fault:
faults:
  - {id: first, at: 20000ms, for: 35s, hot-keys: {workload: app, table: orders, share: 50%, keys: 1}}
