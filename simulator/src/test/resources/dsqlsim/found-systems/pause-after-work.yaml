# seed: 307563369
# features: {"application":"external","architecture":"dsql-multi-region","fault":"impair","length":"repeating","loop":"closed","mix":"writes","pool":"small","retry":"none","routing":"client","timeout":"none","users":"home","workloads":"one"}
# draws: ["43","3","$0","12s","retry: {attempts: 6, unknown: retry}","2000"]
dsqlsim: 1
duration: 120s
warmup: 8s
seed: 307563369
isolation: snapshot
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], shards: 1, partitions: 1}
settings: {network.connect-round-trips: 7, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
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
  - {name: app, region: us-east-1, zone: us-east-1b, clients: {count: 3, think: exponential(500ms)}, transactions: {writes: 1, blind: true, work: 20ms}, keys: {table: orders, space: 2000}, connections: {pool: 5, validation-timeout: 1s, validate-after: 0s}, retry: none, routing: {home: us-east-2, failover: [us-east-1]}, application: external, autocommit: true}
# fault:
faults:
  - {id: first, at: 20000ms, for: 6s, every: 30s, count: 2, impair: {isolate: [us-east-1a], delay: 2s}}
