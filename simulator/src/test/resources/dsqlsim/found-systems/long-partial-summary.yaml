# seed: 1801000197
# features: {"application":"standby","architecture":"aurora-global","driver":"proxy","fault":"pause","forwarding":"session","length":"long","loop":"crowd","mix":"mixed","pool":"hikaricp","reads":"reader","retry":"custom","routing":"dns","timeout":"none","users":"remote","workloads":"two"}
# draws: ["rto: 5m, rpo: 5s","region"]
dsqlsim: 1
duration: 120s
warmup: 0s
seed: 1801000197
isolation: snapshot
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 1}
settings: {backup.stop-writes: on, network.connect-round-trips: 7, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, aurora.driver: proxy, aurora.proxy-reads: any, aurora.readers: 0, aurora-global.write-forwarding: session, application.keep-alive: 10s}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-2, zone: us-east-2b, clients: {count: 80, think: exponential(10s)}, transactions: [{name: browse, weight: 2, reads: 2, work: 300ms}, {name: order, weight: 2, reads: 1, writes: 1, work: 300ms}, {name: refund, weight: 1, writes: 2}], keys: {table: orders, space: 2000}, connections: {pool: 4}, client: [dsql-jdbc, hikaricp], retry: {attempts: 30, delay: 500ms}, routing: {by: dns, failover: [us-east-1], reads: reader}, application: {standby: us-east-1, switch: operator, decision-time: 5s, probe: shallow}}
  - {name: jobs, region: us-east-1, arrivals: 2/s, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
faults:
  - {id: first, at: 20000ms, for: 55s, disruption: zone, pause: {role: application, region: us-east-1}}
