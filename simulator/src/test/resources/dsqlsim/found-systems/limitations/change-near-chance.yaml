# The latency rises by 10.7 %, which is just above chance for the 96 requests before the fault. Only the longer run reports it.
# Five of eight seeds report it in the shorter run.
# kind: Chance decides whether `diff` reports a change near its tolerance.
# check: DiffAgreesTest
# symptom: were unexpected: ["read latency before the fault: worse"]
# seed: 1527001815
# features: {"application":"standby","architecture":"aurora-global","driver":"wrapper","fault":"failover","forwarding":"session","loop":"open","mix":"reads","pool":"hikaricp","reads":"writer","retry":"default","routing":"client","timeout":"deadline","users":"remote","workloads":"one"}
# draws: ["5ms","engine.statement-time=5ms"]
dsqlsim: 1
duration: 120s
warmup: 8s
seed: 1527001815
isolation: snapshot
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
settings: {backup.assumed-size: 200MB, application.zonal-shift: 15s, aurora.dns-ttl: 2s, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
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
  - {name: app, region: us-east-2, arrivals: 8/s, transactions: {reads: 2, work: 20ms}, keys: {table: orders, space: 2000}, client: hikaricp, deadline: 12s, routing: {home: us-east-1, failover: [us-east-2], reads: writer}, application: {standby: us-east-1, switch: dns, probe: shallow}}
# fault:
faults:
  - {id: first, at: 20000ms, failover: {to: us-east-2, decision-time: 1s}}
