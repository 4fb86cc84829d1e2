# seed: 33004213
# features: {"application":"hosted","architecture":"aurora-global","driver":"dns","fault":"connection-failure","forwarding":"off","length":"permanent","loop":"open","mix":"mixed","pool":"hikaricp","reads":"reader","retry":"custom","routing":"dns","timeout":"deadline","users":"home","workloads":"two"}
# draws: ["4"]
dsqlsim: 1
duration: 120s
warmup: 0s
seed: 33004213
isolation: snapshot
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
settings: {backup.assumed-size: 200MB, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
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
  - {name: app, region: us-east-1, arrivals: 8/s, transactions: [{name: browse, weight: 2, reads: 2, work: 0ms}, {name: order, weight: 2, inserts: 1, work: 0ms}], keys: {table: orders, space: 2000, distribution: zipf, skew: 0.3}, client: hikaricp, begin: separate, deadline: 12s, timeout: 3s, retry: {attempts: 30, delay: 500ms}, routing: {by: dns, policy: weighted, weights: {us-east-1: 70, us-east-2: 30}, reads: reader}, application: {standby: none}}
  - {name: jobs, region: us-east-2, clients: {count: 2, think: 1s}, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
monitoring: [{region: us-east-2, watches: us-east-1, probe: read, every: 1m, alarm: {period: 1m, breaching: 1 of 1}, notification: 1s, reaction: 2s, action: {take-out: us-east-1}}]
faults:
  - {id: first, at: 20000ms, connection-failure: {target: us-east-1, share: 100%, mode: refuse}}
