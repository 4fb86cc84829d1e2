# seed: 14543
# features: {"application":"external","architecture":"active-active-lww","fault":"random","loop":"crowd","mix":"reads","pool":"small","retry":"none","routing":"dns","timeout":"attempt","users":"remote","workloads":"one"}
# draws: ["27",", direction: outbound"]
dsqlsim: 1
duration: 120s
warmup: 8s
seed: 14543
isolation: snapshot
topology: {architecture: active-active-lww, regions: [us-east-1, us-east-2], shards: 1, partitions: 1}
settings: {backup.stop-writes: on, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, active-active-lww.write-quorum: 1}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-2, clients: {count: 64, think: 10s}, transactions: {reads: 2, work: 300ms}, keys: {table: orders, space: 2000}, connections: {pool: 5, reuse: lifo, connect-backoff: short}, timeout: 2s, retry: none, routing: {by: dns, failover: [us-east-1]}, application: external}
# fault:
faults:
  - {id: first, at: 20000ms, for: 13s, random: {kinds: [crash, pause, partition], mtbf: 4s, mttr: 4s, budget: survivable}}
