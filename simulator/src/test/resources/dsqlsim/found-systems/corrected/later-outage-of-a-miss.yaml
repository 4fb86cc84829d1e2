# A first outage misses a short RTO. Service stops again when the connections expire.
# seed: 2741000340
# features: {"application":"standby","architecture":"aurora-global","driver":"proxy","fault":"dns","forwarding":"off","length":"permanent","loop":"closed","mix":"mixed","pool":"default","reads":"reader","retry":"default","routing":"client","timeout":"deadline","users":"home","workloads":"two"}
# draws: ["10"]
dsqlsim: 1
duration: 120s
warmup: 1s
seed: 2741000340
isolation: snapshot
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
settings: {backup.assumed-size: 200MB, aurora.acu-range: 8..64, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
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
  - {name: app, region: us-east-1, clients: {count: 4, think: exponential(500ms)}, transactions: [{name: browse, weight: 2, reads: 2, work: 20ms}, {name: order, weight: 2, let: {id: 'random(1, 2000)'}, steps: [{update: orders(id)}, {insert: audit}, {work: 20ms}]}], keys: {table: orders, space: 2000}, deadline: 12s, routing: {home: us-east-2, failover: [us-east-1], reads: reader}, application: {standby: us-east-2, switch: dns, probe: deep}}
  - {name: jobs, region: us-east-1, clients: {count: 2, think: 1s}, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
faults:
  - {id: first, at: 20000ms, dns: {what: empty, target: us-east-1}}
