# The run as written has 11.9 s, and the run without the take-out has 11.6 s.
dsqlsim: 1
duration: 120s
warmup: 1s
seed: 1733000414
isolation: snapshot
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 1}
settings: {operator.decision-time: 3m, aurora-global.forwarding-share: 10%, application.zonal-shift: 15s, backup.start-window: 1h, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 40s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, aurora.driver: proxy, aurora.proxy-reads: any, aurora-global.write-forwarding: session}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, clients: {count: 3, think: 300ms}, transactions: {let: {id: 'random(1, 2000)'}, steps: [{update: orders(id)}, {insert: audit}, {work: 200ms}]}, keys: {table: orders, space: 2000}, client: hikaricp, deadline: 12s, routing: {by: dns, policy: weighted, weights: {us-east-1: 70, us-east-2: 30}, reads: reader}, application: {standby: none}, autocommit: true}
operations: [{at: 35s, take-out: us-east-1}]
faults:
  - {id: first, at: 20000ms, for: 6s, every: 30s, count: 2, region-outage: us-east-1}
