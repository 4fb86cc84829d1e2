# seed: 1527005821
# features: {"application":"standby","architecture":"active-active-lww","fault":"crash","length":"long","loop":"open","mix":"writes","pool":"small","retry":"custom","routing":"client","timeout":"none","users":"home","workloads":"two"}
# draws: ["34","  - {id: second, at: 34000ms, region-outage: us-east-2}\n"]
dsqlsim: 1
duration: 120s
warmup: 1s
seed: 1527005821
isolation: snapshot
topology: {architecture: active-active-lww, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
settings: {operator.decision-time: 70s, network.connect-round-trips: 7, application.zonal-shift: 15s, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, active-active-lww.write-quorum: 1, application.keep-alive: 10s}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, arrivals: 3/s, transactions: {reads: 1, for-update: 1, writes: 1, statements: 2, work: 20ms}, keys: {table: orders, space: 2000}, connections: {pool: 5, validation-timeout: tcp}, retry: {attempts: 2, base: 100ms, cap: 4s, jitter: equal}, routing: {home: us-east-2, failover: [us-east-1]}, application: {standby: us-east-2, switch: operator, decision-time: 5s, probe: shallow}}
  - {name: jobs, region: us-east-2, arrivals: 2/s, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
faults:
  - {id: first, at: 20000ms, for: 35s, disruption: zone, crash: {role: replica, share: 50%}}
