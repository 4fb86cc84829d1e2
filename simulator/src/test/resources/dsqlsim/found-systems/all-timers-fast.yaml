# seed: 613000066
# features: {"application":"standby","architecture":"aurora-global","driver":"proxy","fault":"connection-failure","forwarding":"session","length":"brief","loop":"open","mix":"reads","pool":"default","reads":"writer","retry":"custom","routing":"client","timeout":"deadline","users":"remote","workloads":"one"}
# draws: ["39","operator"]
dsqlsim: 1
duration: 120s
warmup: 8s
seed: 613000066
isolation: snapshot
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
settings: {application.zonal-shift: 15s, backup.start-window: 1h, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, aurora.driver: proxy, aurora.proxy-reads: any, aurora-global.write-forwarding: session}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-2, zone: us-east-2a, arrivals: 6/s, transactions: {reads: 2, work: 20ms}, keys: {table: orders, space: 2000}, deadline: 12s, timeout: 3s, retry: {attempts: 2, base: 100ms, cap: 4s, jitter: equal}, routing: {home: us-east-1, failover: [us-east-2], reads: writer}, application: {standby: us-east-1, switch: operator, decision-time: 5s, probe: shallow}}
# fault:
faults:
  - {id: first, at: 20000ms, for: 4s, connection-failure: {target: us-east-1, share: 50%, mode: fis}}
