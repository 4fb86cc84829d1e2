# A slow server is saturated until the repair. A row of 'assess' has the same cause, however long its objective makes the run.
# seed: 11771
# features: {"application":"hosted","architecture":"self-managed","fault":"slow","length":"permanent","loop":"open","mix":"writes","pool":"default","retry":"none","standby":"async","timeout":"none","workloads":"two"}
# draws: ["9"]
dsqlsim: 1
duration: 120s
warmup: 8s
seed: 11771
isolation: snapshot
topology: {architecture: self-managed, regions: [us-east-1], shards: 1, partitions: 2}
settings: {backup.start-window: 1h, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  self-managed.data-size: 1MB, self-managed.standby: async, self-managed.sync-strict: off, self-managed.failover: automatic, self-managed.proxy: off, application.keep-alive: 10s}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, arrivals: 5/s, transactions: {writes: 2, work: 20ms}, keys: {table: orders, space: 2000}, retry: none, application: {standby: none}}
  - {name: jobs, region: us-east-1, arrivals: 2/s, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
faults:
  - {id: first, at: 20000ms, disruption: zone, slow: {role: database, region: us-east-1, factor: x3000}}
