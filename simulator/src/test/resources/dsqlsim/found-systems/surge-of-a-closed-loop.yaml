# seed: 1527014604
# features: {"application":"hosted","architecture":"dsql-single-region","fault":"load","length":"long","loop":"crowd","mix":"mixed","pool":"hikaricp","retry":"custom","timeout":"none","workloads":"one"}
# draws: ["73"]
dsqlsim: 1
duration: 120s
warmup: 1s
seed: 1527014604
isolation: snapshot
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1, partitions: 2}
settings: {backup.assumed-size: 200MB, aurora-global.forwarding-share: 10%, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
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
  - {name: app, region: us-east-1, clients: {count: 76, think: 10s}, transactions: [{name: browse, weight: 2, reads: 2, work: 300ms}, {name: order, weight: 2, let: {id: 'random(1, 2000)'}, steps: [{update: orders(id)}, {insert: audit}, {work: 300ms}]}], keys: {table: orders, space: 2000}, connections: {pool: 4}, client: hikaricp, retry: {attempts: 6, delay: 500ms, errors: conflicts}, application: {standby: none}, autocommit: true}
# fault:
faults:
  - {id: first, at: 20000ms, for: 50s, disruption: zone, load: {workload: app, factor: x4}}
