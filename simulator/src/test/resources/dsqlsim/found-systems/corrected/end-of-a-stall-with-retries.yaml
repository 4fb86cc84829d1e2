# A table lock stops reads for 5 s. The usual latency is high, and the last retries succeed within the latency margin.
# seed: 2741015077
# features: {"application":"external","architecture":"aurora-global","driver":"dns","fault":"schema-change","forwarding":"off","length":"long","loop":"crowd","mix":"reads","pool":"hikaricp","reads":"reader","retry":"custom","routing":"own","timeout":"attempt","users":"home","workloads":"one"}
# draws: ["11"]
dsqlsim: 1
duration: 120s
warmup: 8s
seed: 2741015077
isolation: snapshot
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 1}
settings: {adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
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
  - {name: app, region: us-east-1, clients: {count: 74, think: 10s}, transactions: {reads: 2, work: 300ms}, keys: {table: orders, space: 2000}, connections: {pool: 4}, client: hikaricp, timeout: 2s, retry: {attempts: 30, base: 50ms, cap: 2s, jitter: additive, jitter-share: 50%, token-bucket: {capacity: 20, refill: 1/s, refill-per-success: 0.1}}, routing: {reads: reader}}
# fault:
faults:
  - {id: first, at: 20000ms, for: 36s, schema-change: {table: orders, holds: 5s}}
