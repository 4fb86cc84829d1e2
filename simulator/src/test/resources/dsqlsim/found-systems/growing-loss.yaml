# seed: 1801000474
# features: {"application":"hosted","architecture":"aurora-global","driver":"proxy","fault":"crash","forwarding":"off","length":"repeating","loop":"open","mix":"reads","pool":"hikaricp","reads":"reader","retry":"custom","routing":"dns","timeout":"attempt","users":"remote","workloads":"two"}
# draws: ["10s"]
dsqlsim: 1
duration: 120s
warmup: 1s
seed: 1801000474
isolation: serializable
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
settings: {backup.stop-writes: on, backup.assumed-size: 200MB, application.zonal-shift: 15s, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, aurora.driver: proxy, aurora.proxy-reads: any, aurora.readers: 2, aurora-global.write-forwarding: off, application.keep-alive: 10s}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-2, zone: us-east-2a, arrivals: 9/s, transactions: {reads: 2, work: 200ms}, keys: {table: orders, space: 2000}, client: hikaricp, timeout: 2s, retry: {attempts: 6, delay: 500ms}, routing: {by: dns, policy: weighted, weights: {us-east-2: 70, us-east-1: 30}, reads: reader}, application: {standby: none}}
  - {name: jobs, region: us-east-1, arrivals: 2/s, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
faults:
  - {id: first, at: 20000ms, for: 5s, every: 30s, count: 2, crash: {role: reader}}
