# CauseReplayTest tests the inferred cause of this system. An operator moves the users, but the named setting is the health check.
# seed: 727005704
# features: {"application":"standby","architecture":"aurora-global","driver":"wrapper","fault":"connection-failure","forwarding":"session","length":"repeating","loop":"open","mix":"reads","pool":"hikaricp","reads":"writer","retry":"custom","routing":"client","timeout":"attempt","users":"home","workloads":"two"}
# draws: []
dsqlsim: 1
duration: 120s
warmup: 8s
seed: 727005704
isolation: snapshot
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 1}
settings: {backup.stop-writes: on, operator.decision-time: 70s, network.connect-round-trips: 7, aurora.acu-range: 8..64, aurora.dns-ttl: 2s, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, aurora.driver: wrapper, aurora-global.write-forwarding: session, application.keep-alive: 10s}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, arrivals: 7/s, transactions: {reads: 2, work: 0ms}, keys: {table: orders, space: 2000}, client: [dsql-jdbc, hikaricp], timeout: 2s, retry: {attempts: 6, delay: 500ms}, routing: {home: us-east-2, failover: [us-east-1], reads: writer}, application: {standby: us-east-2, switch: dns, probe: deep, capacity: 0%, scale-up: 10s}, autocommit: true}
  - {name: jobs, region: us-east-1, clients: {count: 2, think: 1s}, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
operations: [{at: 35s, take-out: us-east-1}]
faults:
  - {id: first, at: 20000ms, for: 6s, every: 30s, count: 2, connection-failure: {target: us-east-2, share: 50%, mode: refuse}}
