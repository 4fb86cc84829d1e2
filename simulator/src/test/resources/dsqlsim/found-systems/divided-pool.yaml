# seed: 613014404
# features: {"application":"hosted","architecture":"dsql-multi-region","fault":"connection-failure","length":"permanent","loop":"crowd","mix":"mixed","pool":"hikaricp","retry":"custom","routing":"dns","timeout":"deadline","users":"home","workloads":"one"}
# draws: ["1","2","11","  - {id: fault-1, at: 22s, for: 11s, crash: {role: query-processor}}\n"]
dsqlsim: 1
duration: 120s
warmup: 1s
seed: 613014404
isolation: snapshot
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
network: {us-east-1 - us-east-2: 35ms}
settings: {aurora-global.forwarding-share: 10%, journal.peer-confirmation: off, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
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
  - {name: app, region: us-east-1, clients: {count: 75, think: exponential(10s)}, transactions: [{name: browse, weight: 2, reads: 2, work: 300ms}, {name: order, weight: 2, reads: 1, for-update: 1, writes: 1, statements: 2, work: 300ms}], keys: {table: orders, space: 2000}, connections: {pool: 4}, client: hikaricp, deadline: 12s, timeout: 3s, retry: {attempts: 2, base: 50ms, cap: 2s, jitter: additive, jitter-share: 50%}, routing: {by: dns, policy: weighted, weights: {us-east-1: 70, us-east-2: 30}}, application: {standby: none}}
# fault:
monitoring: [{region: us-east-2, watches: us-east-1, probe: read, every: 1m, alarm: {period: 1m, breaching: 1 of 1}, notification: 1s, reaction: 2s, action: {take-out: us-east-1}}]
faults:
  - {id: first, at: 20000ms, disruption: zone, connection-failure: {target: us-east-1, share: 100%, mode: drop}}
