# seed: 31000424
# features: {"application":"external","architecture":"aurora-global","driver":"proxy","fault":"pause","forwarding":"session","length":"repeating","loop":"crowd","mix":"writes","pool":"hikaricp","reads":"reader","retry":"default","routing":"own","timeout":"attempt","users":"remote","workloads":"two"}
# draws: ["3"]
dsqlsim: 1
duration: 120s
warmup: 0s
seed: 31000424
isolation: snapshot
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 1}
settings: {aurora-global.forwarding-share: 10%, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, aurora.driver: proxy, aurora.proxy-reads: any, aurora-global.write-forwarding: session, application.keep-alive: 10s}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-2, clients: {count: 66, think: exponential(10s)}, transactions: {writes: 2, work: 300ms}, keys: {table: orders, space: 2000}, connections: {pool: 4}, client: hikaricp, begin: separate, timeout: 2s, routing: {reads: reader}, application: external}
  - {name: jobs, region: us-east-2, clients: {count: 2, think: 1s}, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
faults:
  - {id: first, at: 20000ms, for: 8s, every: 30s, count: 2, disruption: zone, pause: {role: writer}}
