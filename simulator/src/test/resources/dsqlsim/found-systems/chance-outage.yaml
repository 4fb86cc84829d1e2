# seed: 47000900
# features: {"application":"hosted","architecture":"active-active-lww","fault":"impair","length":"brief","loop":"closed","mix":"mixed","pool":"default","retry":"custom","routing":"dns","timeout":"none","users":"home","workloads":"one"}
# draws: []
dsqlsim: 1
duration: 120s
warmup: 1s
seed: 47000900
isolation: snapshot
topology: {architecture: active-active-lww, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
settings: {backup.start-window: 1h, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, active-active-lww.write-quorum: 1, application.keep-alive: 10s}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, clients: {count: 3, think: 1s}, transactions: [{name: browse, weight: 2, reads: 2, work: 200ms}, {name: order, weight: 2, let: {id: 'random(1, 2000)'}, steps: [{update: orders(id)}, {insert: audit}, {work: 200ms}]}, {name: refund, weight: 1, writes: 2}], keys: {table: orders, space: 2000}, retry: {attempts: 2, delay: 500ms, token-bucket: {capacity: 20, refill: 1/s, refill-per-success: 0.1}}, routing: {by: dns, policy: weighted, weights: {us-east-1: 70, us-east-2: 30}}, application: {standby: none}}
# fault:
faults:
  - {id: first, at: 20000ms, for: 12s, impair: {isolate: [us-east-2a], delay: 2s, clients: true, share: 50%}}
