# seed: 22000560
# features: {"application":"standby","architecture":"aurora-global","driver":"dns","fault":"impair","forwarding":"off","length":"permanent","loop":"crowd","mix":"mixed","pool":"hikaricp","reads":"reader","retry":"default","routing":"client","timeout":"attempt","users":"home","workloads":"one"}
# draws: []
dsqlsim: 1
duration: 120s
warmup: 0s
seed: 22000560
isolation: serializable
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 1}
settings: {backup.assumed-size: 200MB, aurora-global.forwarding-share: 10%, application.zonal-shift: 15s, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, aurora.driver: dns, aurora-global.write-forwarding: off}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, clients: {count: 60, think: exponential(10s)}, transactions: [{name: browse, weight: 2, reads: 2, work: 300ms}, {name: order, weight: 2, writes: 1, blind: true, work: 300ms}], keys: {table: orders, space: 2000}, connections: {pool: 4}, client: [dsql-jdbc, hikaricp], begin: separate, timeout: 2s, routing: {home: us-east-2, failover: [us-east-1], reads: reader}, application: {standby: us-east-2, switch: accelerator, probe: deep}}
# fault:
faults:
  - {id: first, at: 20000ms, disruption: zone, impair: {between: [[us-east-1], [us-east-2]], delay: 2s}}
