# seed: 14524
# features: {"application":"external","architecture":"active-active-lww","fault":"disk","length":"brief","loop":"crowd","mix":"mixed","pool":"default","retry":"custom","routing":"dns","timeout":"attempt","users":"remote","workloads":"two"}
# draws: ["45s","0s","24","","","impair: {between: [[us-east-1], [us-east-2]], delay: 0ms}"]
dsqlsim: 1
duration: 120s
warmup: 0s
seed: 14524
isolation: snapshot
topology: {architecture: active-active-lww, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
settings: {backup.stop-writes: on, operator.decision-time: 3m, aurora-global.forwarding-share: 10%, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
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
  - {name: app, region: us-east-2, clients: {count: 65, think: 10s}, transactions: [{name: browse, weight: 2, reads: 2, work: 300ms}, {name: order, weight: 2, reads: 1, writes: 1, work: 300ms}, {name: refund, weight: 1, writes: 2}], keys: {table: orders, space: 2000}, connections: {pool: 4}, timeout: 2s, retry: {attempts: 30, delay: 500ms, unknown: retry}, routing: {by: dns, policy: weighted, weights: {us-east-2: 70, us-east-1: 30}}, application: external}
  - {name: jobs, region: us-east-1, arrivals: 2/s, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
faults:
  - {id: first, at: 20000ms, for: 7s, disk: {role: replica, stall: true}}
