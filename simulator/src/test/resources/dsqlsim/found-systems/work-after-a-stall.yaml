# seed: 866343623
# features: {"application":"hosted","architecture":"aurora-multi-az","driver":"proxy","fault":"crash","length":"repeating","loop":"closed","mix":"mixed","pool":"hikaricp","reads":"writer","retry":"default","timeout":"none","workloads":"two"}
# draws: ["50","1","23598","  - {id: second, at: 23598ms, for: 16s, dns: {what: health-checks, target: us-east-1}}\n","work: 5s","work: 5s","40s","retry: {attempts: 6, unknown: retry}","30"]
dsqlsim: 1
duration: 120s
warmup: 0s
seed: 866343623
isolation: serializable
topology: {architecture: aurora-multi-az, regions: [us-east-1], shards: 1, partitions: 2}
settings: {backup.assumed-size: 200MB, operator.decision-time: 3m, network.connect-round-trips: 7, application.zonal-shift: 15s, backup.start-window: 1h, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, aurora.driver: proxy, application.keep-alive: 10s}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, clients: {count: 3, think: 300ms}, transactions: [{name: browse, weight: 2, reads: 2, work: 0ms}, {name: order, weight: 2, writes: 1, blind: true, work: 0ms}], keys: {table: orders, space: 2000}, client: hikaricp, routing: {reads: writer}, application: {standby: none}}
  - {name: jobs, region: us-east-1, clients: {count: 2, think: 1s}, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
faults:
  - {id: first, at: 20000ms, for: 7s, every: 30s, count: 2, disruption: zone, crash: {role: writer, share: 50%}}
