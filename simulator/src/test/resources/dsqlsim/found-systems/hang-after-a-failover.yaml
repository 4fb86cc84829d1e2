# CauseReplayTest tests the inferred cause of this system. Its outage is charged to the wait for a repair, but ends 11 s before the repair.
# seed: 613012960
# features: {"application":"standby","architecture":"aurora-global","driver":"proxy","fault":"pause","forwarding":"session","length":"long","loop":"closed","mix":"writes","pool":"default","reads":"reader","retry":"custom","routing":"dns","timeout":"attempt","users":"remote","workloads":"two"}
# draws: []
dsqlsim: 1
duration: 120s
warmup: 8s
seed: 613012960
isolation: snapshot
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
settings: {network.connect-round-trips: 7, aurora.dns-ttl: 2s, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, aurora.driver: proxy, aurora.proxy-reads: any, aurora-global.write-forwarding: session, application.keep-alive: 10s}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-2, clients: {count: 1, think: 300ms}, transactions: {let: {id: 'random(1, 2000)'}, steps: [{update: orders(id)}, {insert: audit}, {work: 20ms}]}, keys: {table: orders, space: 2000}, timeout: 15s, retry: {attempts: 6, base: 50ms, cap: 2s, jitter: additive, jitter-share: 50%, errors: conflicts}, routing: {by: dns, policy: latency, failover: [us-east-1], reads: reader}, application: {standby: us-east-1, switch: operator, decision-time: 5s, probe: deep}}
  - {name: jobs, region: us-east-1, clients: {count: 2, think: 1s}, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
faults:
  - {id: first, at: 20000ms, for: 42s, disruption: zone, pause: {role: writer}}
