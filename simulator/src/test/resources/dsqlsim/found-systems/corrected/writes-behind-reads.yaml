# Slow reads fill the pool. A row of 'assess' has the same cause, however long its objective makes the run.
# seed: 613000025
# features: {"application":"standby","architecture":"aurora-global","driver":"dns","fault":"slow","forwarding":"off","length":"permanent","loop":"open","mix":"mixed","pool":"small","reads":"reader","retry":"default","routing":"dns","timeout":"none","users":"home","workloads":"one"}
# draws: ["10"]
dsqlsim: 1
duration: 120s
warmup: 0s
seed: 613000025
isolation: snapshot
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 1}
settings: {backup.stop-writes: on, network.connect-round-trips: 7, backup.start-window: 1h, aurora.acu-range: 8..64, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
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
  - {name: app, region: us-east-1, arrivals: 9/s, transactions: [{name: browse, weight: 2, reads: 2, work: 0ms}, {name: order, weight: 2, reads: 1, for-update: 1, writes: 1, statements: 2, work: 0ms}], keys: {table: orders, space: 2000}, connections: {pool: 5}, routing: {by: dns, policy: weighted, weights: {us-east-1: 70, us-east-2: 30}, reads: reader}, application: {standby: us-east-2, switch: accelerator, probe: shallow, capacity: 50%, scale-up: 15s}}
# fault:
faults:
  - {id: first, at: 20000ms, disruption: zone, slow: {role: reader, factor: x3000}}
