# CauseReplayTest tests the inferred cause of this system. Only a shorter value of the named DNS cache changes its outage.
# seed: 211007022
# features: {"application":"external","architecture":"aurora-global","driver":"dns","fault":"blue-green","forwarding":"off","loop":"crowd","mix":"reads","pool":"hikaricp","reads":"reader","retry":"none","routing":"dns","timeout":"deadline","users":"home","workloads":"one"}
# draws: []
dsqlsim: 1
duration: 120s
warmup: 1s
seed: 211007022
isolation: snapshot
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
settings: {backup.stop-writes: on, backup.assumed-size: 200MB, aurora-global.forwarding-share: 10%, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, aurora.driver: dns, aurora.readers: 2, aurora-global.write-forwarding: off}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, clients: {count: 74, think: 10s}, transactions: {reads: 2, work: 300ms}, keys: {table: orders, space: 2000}, connections: {pool: 4}, client: hikaricp, deadline: 12s, retry: none, routing: {by: dns, policy: latency, failover: [us-east-2], reads: reader}}
# fault:
faults:
  - {id: first, at: 20000ms, for: 13s, blue-green: {timeout: 30s}}
