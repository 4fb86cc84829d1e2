# The recovery phase lasts 435 ms, and the oracle ends the stall one request later.
# kind: In a phase shorter than a second, the time of one request changes `availability-time` noticeably.
# check: MetricOraclesTest
# symptom: 'availability-time(us-east-1) <= 0.064487160 during recovery first' is MISSED
# seed: 1733008110
# features: {"application":"standby","architecture":"dsql-multi-region","fault":"zone-outage","length":"long","loop":"open","mix":"reads","pool":"small","retry":"custom","routing":"own","timeout":"attempt","users":"home","workloads":"one"}
# draws: ["69","2","12565","drop-table: {}","$0","40s","retry: {attempts: 6, unknown: retry}","2000"]
dsqlsim: 1
duration: 120s
warmup: 8s
seed: 1733008110
isolation: snapshot
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
settings: {backup.stop-writes: on, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, application.keep-alive: 10s}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, zone: us-east-1a, arrivals: 6/s, transactions: {reads: 2, work: 20ms}, keys: {table: orders, space: 2000}, connections: {pool: 5, dead-after: 20s}, timeout: 2s, retry: {attempts: 2, base: 100ms, cap: 4s, jitter: equal}, application: {standby: us-east-2, switch: operator, decision-time: 5s, probe: shallow}}
# fault:
faults:
  - {id: first, at: 20000ms, for: 36s, zone-outage: us-east-1a}
