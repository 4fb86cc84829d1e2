# seed: 1527005373
# features: {"application":"standby","architecture":"active-active-lww","fault":"partition","length":"long","loop":"closed","mix":"reads","pool":"default","retry":"none","routing":"dns","timeout":"deadline","users":"home","workloads":"two"}
# draws: ["56","5","work: 5s","12s","retry: {attempts: 6, unknown: retry}","30"]
dsqlsim: 1
duration: 120s
warmup: 0s
seed: 1527005373
isolation: snapshot
topology: {architecture: active-active-lww, regions: [us-east-1, us-east-2], shards: 1, partitions: 1}
settings: {backup.assumed-size: 200MB, operator.decision-time: 70s, application.zonal-shift: 15s, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, active-active-lww.write-quorum: 1}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, clients: {count: 2, think: exponential(500ms)}, transactions: {reads: 2, work: 20ms}, keys: {table: orders, space: 2000}, deadline: 12s, retry: none, routing: {by: dns, failover: [us-east-2]}, application: {standby: us-east-2, switch: accelerator, probe: shallow}}
  - {name: jobs, region: us-east-1, clients: {count: 2, think: 1s}, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
operations: [{at: 35s, take-out: us-east-1}]
faults:
  - {id: first, at: 20000ms, for: 55s, partition: {isolate: [us-east-2], clients: only, direction: inbound}}
