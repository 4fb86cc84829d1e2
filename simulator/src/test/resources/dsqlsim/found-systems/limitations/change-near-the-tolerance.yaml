# The latency rises by 10.5 % in the shorter run, and by less than the tolerance of 10 % in the longer one.
# The change is about 10 %. Three of six seeds report it.
# kind: Chance decides whether `diff` reports a change near its tolerance.
# check: DiffAgreesTest
# symptom: following elements: ["write latency after the fault: worse"]
# seed: 2741001245
# features: {"application":"external","architecture":"dsql-multi-region","fault":"conflict","length":"long","loop":"open","mix":"writes","pool":"hikaricp","retry":"custom","routing":"client","timeout":"none","users":"home","workloads":"one"}
# draws: ["journal.persist=40ms","journal.persist=40ms"]
dsqlsim: 1
duration: 120s
warmup: 1s
seed: 2741001245
isolation: serializable
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], shards: 1, partitions: 1}
network: {us-east-1 - us-east-2: 35ms}
settings: {aurora-global.forwarding-share: 10%, journal.peer-confirmation: on, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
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
  - {name: app, region: us-east-1, arrivals: 7/s, transactions: {reads: 1, writes: 1, work: 20ms}, keys: {table: orders, space: 2000}, client: hikaricp, retry: {attempts: 6, base: 50ms, cap: 2s, jitter: additive, jitter-share: 50%}, routing: {home: us-east-2, failover: [us-east-1]}, autocommit: true}
# fault:
faults:
  - {id: first, at: 20000ms, for: 43s, conflict: {share: 30%, code: OC001, per: commit}}
