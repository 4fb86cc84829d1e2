# seed: 613002880
# features: {"application":"external","architecture":"aurora-global","driver":"dns","fault":"failover","forwarding":"session","loop":"closed","mix":"mixed","pool":"hikaricp","reads":"reader","retry":"default","routing":"client","timeout":"none","users":"home","workloads":"two"}
# draws: ["10s","5s","19",", for: 3s","","load: {workload: app, factor: x1}"]
dsqlsim: 1
duration: 120s
warmup: 8s
seed: 613002880
isolation: snapshot
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 1}
settings: {application.zonal-shift: 15s, aurora.acu-range: 0.5..16, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, aurora.driver: dns, aurora-global.write-forwarding: session}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, clients: {count: 2, think: exponential(500ms)}, transactions: [{name: browse, weight: 2, reads: 2, work: 200ms}, {name: order, weight: 2, let: {id: 'random(1, 2000)'}, steps: [{update: orders(id)}, {insert: audit}, {work: 200ms}]}], keys: {table: orders, space: 2000}, client: [dsql-jdbc, hikaricp], routing: {home: us-east-2, failover: [us-east-1], reads: reader}, application: external}
  - {name: jobs, region: us-east-2, arrivals: 2/s, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
monitoring: [{region: us-east-2, watches: us-east-1, action: {failover: {to: us-east-2}}}]
faults:
  - {id: first, at: 20000ms, failover: {to: us-east-2, decision-time: 1s}}
