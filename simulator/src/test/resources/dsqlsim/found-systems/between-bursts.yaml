# seed: 11008822
# features: {"application":"external","architecture":"aurora-global","driver":"proxy","fault":"failover","forwarding":"off","loop":"crowd","mix":"reads","pool":"hikaricp","reads":"reader","retry":"none","routing":"own","timeout":"none","users":"home","workloads":"one"}
# draws: ["10"]
dsqlsim: 1
duration: 120s
warmup: 0s
seed: 11008822
isolation: snapshot
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
settings: {backup.assumed-size: 200MB, operator.decision-time: 3m, aurora-global.forwarding-share: 10%, application.zonal-shift: 15s, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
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
  - {name: app, region: us-east-1, clients: {count: 64, think: 10s}, transactions: {reads: 2, work: 300ms}, keys: {table: orders, space: 2000}, connections: {pool: 4}, client: hikaricp, begin: separate, retry: none, routing: {reads: reader}}
# fault:
faults:
  - {id: first, at: 20000ms, disruption: zone, failover: {to: us-east-2, decision-time: 1s}}
