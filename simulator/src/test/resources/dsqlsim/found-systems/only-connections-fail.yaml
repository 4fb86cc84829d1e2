# seed: 6171
# features: {"application":"standby","architecture":"aurora-global","driver":"wrapper","fault":"switchover","forwarding":"session","loop":"closed","mix":"reads","pool":"hikaricp","reads":"reader","retry":"default","routing":"client","timeout":"deadline","users":"home","workloads":"two"}
# draws: ["17128",""]
dsqlsim: 1
duration: 120s
warmup: 0s
seed: 6171
isolation: snapshot
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 1}
settings: {backup.stop-writes: on, network.connect-round-trips: 7, application.zonal-shift: 15s, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, aurora.driver: wrapper, aurora-global.write-forwarding: session, aurora-global.endpoint: regional, application.keep-alive: 10s}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, clients: {count: 2, think: 1s}, transactions: {reads: 2, work: 0ms}, keys: {table: orders, space: 2000}, client: [dsql-jdbc, hikaricp], deadline: 12s, routing: {failover: [us-east-2], reads: reader}, application: {standby: us-east-2, switch: operator, decision-time: 5s, probe: deep}}
  - {name: jobs, region: us-east-2, arrivals: 2/s, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
faults:
  - {id: first, at: 20000ms, switchover: {to: us-east-2, decision-time: 1s}}
