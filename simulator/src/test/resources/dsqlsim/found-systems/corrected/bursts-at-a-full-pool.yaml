# seed: 1801004447
# features: {"application":"standby","architecture":"dsql-multi-region","fault":"load","length":"repeating","loop":"crowd","mix":"writes","pool":"default","retry":"none","routing":"client","timeout":"none","users":"home","workloads":"two"}
# draws: []
dsqlsim: 1
duration: 120s
warmup: 0s
seed: 1801004447
isolation: snapshot
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
network: {us-east-1 - us-east-2: 35ms}
settings: {aurora-global.forwarding-share: 10%, backup.start-window: 1h, journal.peer-confirmation: on, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, application.keep-alive: 10s}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, clients: {count: 80, think: 10s}, transactions: {let: {id: 'random(1, 2000)'}, steps: [{update: orders(id)}, {insert: audit}, {work: 300ms}]}, keys: {table: orders, space: 2000, distribution: hotspot, hot-share: 10%, hot-keys: 100}, connections: {pool: 4}, retry: none, routing: {home: us-east-2, failover: [us-east-1]}, application: {standby: us-east-2, switch: operator, decision-time: 5s, probe: deep}}
  - {name: jobs, region: us-east-1, arrivals: 2/s, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
faults:
  - {id: first, at: 20000ms, for: 4s, every: 30s, count: 2, load: {workload: app, factor: x1}}
