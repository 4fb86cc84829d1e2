# seed: 211014437
# features: {"application":"external","architecture":"active-active-lww","fault":"zone-outage","length":"permanent","loop":"closed","mix":"reads","pool":"hikaricp","retry":"custom","routing":"dns","timeout":"none","users":"home","workloads":"one"}
# draws: ["38","4","work: 5s","12s","retry: {attempts: 6, unknown: retry}","2000"]
dsqlsim: 1
duration: 120s
warmup: 8s
seed: 211014437
isolation: snapshot
topology: {architecture: active-active-lww, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
settings: {backup.stop-writes: on, aurora-global.forwarding-share: 10%, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, active-active-lww.write-quorum: 2}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, clients: {count: 3, think: 1s}, transactions: {reads: 2, work: 0ms}, keys: {table: orders, space: 2000, distribution: zipf, skew: 0.3}, client: hikaricp, retry: {attempts: 6, base: 50ms, cap: 2s, jitter: additive, jitter-share: 50%}, routing: {by: dns, failover: [us-east-2]}, application: external}
# fault:
faults:
  - {id: first, at: 20000ms, zone-outage: us-east-1a}
