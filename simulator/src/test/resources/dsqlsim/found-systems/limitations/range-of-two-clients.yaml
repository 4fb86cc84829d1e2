# Two clients send few requests, so the runs spread more widely than the few runs of the range.
# kind: The ends of a range are not bounds.
# check: RangeCoverageTest
# symptom: outside 10.1 s to 11 s
# seed: 1733001052
# features: {"application":"hosted","architecture":"active-active-lww","fault":"hot-keys","length":"permanent","loop":"closed","mix":"reads","pool":"default","retry":"custom","routing":"dns","timeout":"deadline","users":"home","workloads":"two"}
# draws: ["  - {id: first, at: 20000ms, for: 5s, crash: {role: replica}}\n"]
dsqlsim: 1
duration: 120s
warmup: 8s
seed: 1733001052
isolation: snapshot
topology: {architecture: active-active-lww, regions: [us-east-1, us-east-2], shards: 1, partitions: 1}
settings: {operator.decision-time: 3m, aurora-global.forwarding-share: 10%, backup.start-window: 1h, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, active-active-lww.write-quorum: 2, application.keep-alive: 10s}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, clients: {count: 2, think: exponential(500ms)}, transactions: {reads: 2, work: 200ms}, keys: {table: orders, space: 2000}, deadline: 12s, retry: {attempts: 6, base: 50ms, cap: 2s, jitter: additive, jitter-share: 50%, token-bucket: {capacity: 20, refill: 1/s, refill-per-success: 0.1}}, routing: {by: dns, policy: latency, failover: [us-east-2]}, application: {standby: none}}
  - {name: jobs, region: us-east-1, clients: {count: 2, think: 1s}, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
faults:
  - {id: first, at: 20000ms, hot-keys: {workload: app, table: orders, share: 100%, keys: 1}}
