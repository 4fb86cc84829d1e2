# CauseReplayTest tests the inferred cause of this system. Its outage is charged to the DNS cache, but ends when the old address serves again.
# seed: 613005292
# features: {"application":"standby","architecture":"aurora-global","driver":"dns","fault":"failover","forwarding":"session","loop":"open","mix":"reads","pool":"hikaricp","reads":"writer","retry":"custom","routing":"own","timeout":"deadline","users":"remote","workloads":"one"}
# draws: []
dsqlsim: 1
duration: 120s
warmup: 8s
seed: 613005292
isolation: snapshot
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
settings: {aurora-global.forwarding-share: 10%, backup.start-window: 1h, aurora.acu-range: 8..64, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, aurora.driver: dns, aurora-global.write-forwarding: session}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-2, arrivals: 3/s, transactions: {reads: 2, work: 200ms}, keys: {table: orders, space: 2000, distribution: zipf, skew: 0.3}, client: [dsql-jdbc, hikaricp], deadline: 12s, retry: {attempts: 30, base: 100ms, cap: 4s, jitter: equal}, routing: {reads: writer}, application: {standby: us-east-1, switch: accelerator, probe: shallow}}
# fault:
monitoring: [{region: us-east-2, watches: us-east-1, action: {failover: {to: us-east-2}}}]
faults:
  - {id: first, at: 20000ms, failover: {to: us-east-2, decision-time: 1s}}
