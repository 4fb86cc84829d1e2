# seed: 1527014453
# features: {"application":"external","architecture":"active-active-lww","fault":"rolling-restart","loop":"crowd","mix":"mixed","pool":"hikaricp","retry":"default","routing":"client","timeout":"none","users":"home","workloads":"one"}
# draws: ["63"]
dsqlsim: 1
duration: 120s
warmup: 8s
seed: 1527014453
isolation: snapshot
topology: {architecture: active-active-lww, regions: [us-east-1, us-east-2], shards: 1, partitions: 1}
settings: {operator.decision-time: 3m, backup.start-window: 1h, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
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
  - {name: app, region: us-east-1, zone: us-east-1b, clients: {count: 76, think: exponential(10s)}, transactions: [{name: browse, weight: 2, reads: 2, work: 300ms}, {name: order, weight: 2, reads: 1, writes: 1, work: 300ms}], keys: {table: orders, space: 2000}, connections: {pool: 4}, client: [dsql-jdbc, hikaricp], routing: {failover: [us-east-2]}, application: external}
# fault:
faults:
  - {id: first, at: 20000ms, rolling-restart: {role: replica, down: 5s, gap: 25s}}
