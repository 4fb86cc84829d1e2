# seed: 727001157
# features: {"application":"external","architecture":"dsql-multi-region","fault":"slow","length":"long","loop":"closed","mix":"reads","pool":"default","retry":"custom","routing":"dns","timeout":"attempt","users":"remote","workloads":"one"}
# draws: ["5"]
dsqlsim: 1
duration: 120s
warmup: 0s
seed: 727001157
isolation: snapshot
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
settings: {aurora-global.forwarding-share: 10%, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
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
  - {name: app, region: us-east-2, clients: {count: 1, think: 1s}, transactions: {reads: 2, work: 20ms}, keys: {table: orders, space: 2000}, timeout: 15s, retry: {attempts: 6, delay: 500ms}, routing: {by: dns, failover: [us-east-1]}}
# fault:
faults:
  - {id: first, at: 20000ms, for: 54s, slow: {role: query-processor, factor: x3000}}
