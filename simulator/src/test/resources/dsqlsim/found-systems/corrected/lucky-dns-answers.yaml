# Weighted DNS answers are random, so one replay with a shorter TTL can shorten the outage by chance.
dsqlsim: 1
duration: 120s
warmup: 0s
seed: 1733005490
isolation: snapshot
topology: {architecture: active-active-lww, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
settings: {backup.assumed-size: 200MB, operator.decision-time: 3m, network.connect-round-trips: 7, backup.start-window: 1h, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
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
  - {name: app, region: us-east-1, clients: {count: 72, think: 10s}, transactions: {reads: 2, work: 300ms}, keys: {table: orders, space: 2000}, connections: {pool: 5}, deadline: 12s, retry: {attempts: 2, delay: 500ms}, routing: {by: dns, policy: weighted, weights: {us-east-1: 70, us-east-2: 30}}}
operations: [{at: 35s, take-out: us-east-1}]
faults:
  - {id: first, at: 20000ms, for: 17s, disruption: zone, connection-failure: {target: us-east-2, share: 100%, mode: drop}}
