# seed: 8317001834
# features: {"application":"external","architecture":"aurora-global","driver":"proxy","fault":"partition","forwarding":"session","length":"brief","loop":"closed","mix":"mixed","pool":"hikaricp","reads":"writer","retry":"none","routing":"dns","timeout":"attempt","users":"home","workloads":"one"}
# draws: ["20ms","engine.statement-time=20ms"]
dsqlsim: 1
duration: 120s
warmup: 1s
seed: 8317001834
isolation: snapshot
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
settings: {aurora.acu-range: 8..64, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, aurora.driver: proxy, aurora.proxy-reads: any, aurora-global.write-forwarding: session, aurora-global.endpoint: regional}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, clients: {count: 3, think: exponential(500ms)}, transactions: [{name: browse, weight: 2, reads: 2, work: 200ms}, {name: order, weight: 2, writes: 1, blind: true, work: 200ms}], keys: {table: orders, space: 2000, distribution: hotspot, hot-share: 10%, hot-keys: 100}, client: hikaricp, timeout: 2s, retry: none, routing: {by: dns, policy: latency, failover: [us-east-2], reads: writer}}
# fault:
operations: [{at: 35s, take-out: us-east-1}]
faults:
  - {id: first, at: 20000ms, for: 5s, partition: {isolate: [us-east-2], clients: only}}
