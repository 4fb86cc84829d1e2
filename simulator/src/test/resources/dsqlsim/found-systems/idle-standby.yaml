# seed: 25004543
# features: {"application":"standby","architecture":"aurora-global","driver":"wrapper","fault":"zone-outage","forwarding":"session","length":"permanent","loop":"crowd","mix":"mixed","pool":"hikaricp","reads":"writer","retry":"custom","routing":"own","timeout":"none","users":"remote","workloads":"one"}
# draws: ["12"]
dsqlsim: 1
duration: 120s
warmup: 1s
seed: 25004543
isolation: snapshot
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 1}
settings: {application.zonal-shift: 15s, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, aurora.driver: wrapper, aurora.standby-reads: off, aurora-global.write-forwarding: session, application.keep-alive: 10s}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-2, zone: us-east-2a, clients: {count: 73, think: 10s}, transactions: [{name: browse, weight: 2, reads: 2, work: 300ms}, {name: order, weight: 2, reads: 1, writes: 1, work: 300ms}], keys: {table: orders, space: 2000, distribution: hotspot, hot-share: 10%, hot-keys: 100}, connections: {pool: 4}, client: [dsql-jdbc, hikaricp], begin: separate, retry: {attempts: 2, delay: 500ms, token-bucket: {capacity: 20, refill: 1/s, refill-per-success: 0.1}}, routing: {reads: writer}, application: {standby: us-east-1, switch: accelerator, probe: shallow}}
# fault:
faults:
  - {id: first, at: 20000ms, disruption: zone, zone-outage: us-east-1a}
