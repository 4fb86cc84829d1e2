# seed: 1527000196
# features: {"application":"standby","architecture":"aurora-global","driver":"proxy","fault":"pause","forwarding":"off","length":"brief","loop":"closed","mix":"writes","pool":"default","reads":"reader","retry":"default","routing":"dns","timeout":"deadline","users":"remote","workloads":"two"}
# draws: ["  - {id: first, at: 20000ms, for: 7s, zone-outage: us-east-2b}\n"]
dsqlsim: 1
duration: 120s
warmup: 0s
seed: 1527000196
isolation: snapshot
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 1}
settings: {backup.stop-writes: on, network.connect-round-trips: 7, aurora.acu-range: 8..64, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, aurora.driver: proxy, aurora.proxy-reads: any, aurora-global.write-forwarding: off, application.keep-alive: 10s}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-2, clients: {count: 4, think: exponential(500ms)}, transactions: {reads: 1, writes: 1, work: 20ms}, keys: {table: orders, space: 2000}, deadline: 12s, routing: {by: dns, policy: weighted, weights: {us-east-2: 70, us-east-1: 30}, reads: reader}, application: {standby: us-east-1, switch: dns, probe: shallow}}
  - {name: jobs, region: us-east-2, arrivals: 2/s, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
faults:
  - {id: first, at: 20000ms, for: 5s, pause: {role: application, region: us-east-2}}
