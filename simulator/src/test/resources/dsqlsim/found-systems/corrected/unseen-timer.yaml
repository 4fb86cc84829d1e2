# The driver's monitoring ends the wait on a dead writer, long before dead-after would.
# seed: 211005785
# features: {"application":"standby","architecture":"aurora-global","driver":"wrapper","fault":"dns","forwarding":"session","length":"permanent","loop":"closed","mix":"reads","pool":"small","reads":"writer","retry":"none","routing":"dns","timeout":"attempt","users":"home","workloads":"two"}
# draws: ["  - {id: first, at: 20000ms, for: 3s, zone-outage: us-east-1a}\n",""]
dsqlsim: 1
duration: 120s
warmup: 0s
seed: 211005785
isolation: snapshot
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
settings: {backup.stop-writes: on, application.zonal-shift: 15s, aurora.acu-range: 8..64, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, aurora.driver: wrapper, aurora-global.write-forwarding: session, aurora-global.endpoint: regional}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, clients: {count: 3, think: exponential(500ms)}, transactions: {reads: 2, work: 20ms}, keys: {table: orders, space: 2000}, connections: {pool: 5}, timeout: 15s, retry: none, routing: {by: dns, policy: latency, failover: [us-east-2], reads: writer}, application: {standby: us-east-2, switch: dns, probe: deep, capacity: 50%, scale-up: 15s}, begin: with-statement}
  - {name: jobs, region: us-east-2, arrivals: 2/s, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
faults:
  - {id: first, at: 20000ms, dns: {what: empty, target: us-east-2}}
