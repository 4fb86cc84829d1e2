# Brief outages add up to about 3 s. With that RTO objective, single seeds give PASS, UNKNOWN and FAIL.
dsqlsim: 1
duration: 120s
warmup: 1s
seed: 727004383
isolation: snapshot
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
settings: {aurora-global.forwarding-share: 10%, backup.start-window: 1h, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-2, arrivals: 6/s, transactions: {reads: 2, work: 0ms}, keys: {table: orders, space: 2000, distribution: zipf, skew: 0.3}, client: [dsql-jdbc, hikaricp], routing: {by: dns, failover: [us-east-1]}, application: {standby: none}, autocommit: true}
  - {name: jobs, region: us-east-1, arrivals: 2/s, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
faults:
  - {id: first, at: 20000ms, conflict: {share: 30%}}
