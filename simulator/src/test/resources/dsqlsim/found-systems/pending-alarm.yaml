# seed: 1527014606
# features: {"application":"standby","architecture":"active-active-lww","fault":"partition","length":"permanent","loop":"crowd","mix":"writes","pool":"small","retry":"default","routing":"own","timeout":"attempt","users":"remote","workloads":"one"}
# draws: ["85"]
dsqlsim: 1
duration: 120s
warmup: 0s
seed: 1527014606
isolation: snapshot
topology: {architecture: active-active-lww, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
settings: {operator.decision-time: 70s, aurora-global.forwarding-share: 10%, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, active-active-lww.write-quorum: 2}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-2, zone: us-east-2b, clients: {count: 75, think: 10s}, transactions: {writes: 1, blind: true, work: 300ms}, keys: {table: orders, space: 2000, distribution: zipf, skew: 0.3}, connections: {pool: 5, wait: 10s, reuse: lifo}, timeout: 2s, application: {standby: us-east-1, switch: dns, probe: shallow}}
# fault:
monitoring: [{region: us-east-2, watches: us-east-1, probe: read, every: 1m, alarm: {period: 1m, breaching: 1 of 1}, notification: 1s, reaction: 2s, action: {take-out: us-east-1}}]
faults:
  - {id: first, at: 20000ms, partition: {isolate: [us-east-1], clients: true}}
