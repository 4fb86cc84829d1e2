# CauseReplayTest tests the inferred cause of this system. A longer scale-up does not change the outage that is charged to it.
# seed: 613008200
# features: {"application":"standby","architecture":"dsql-multi-region","fault":"pause","length":"long","loop":"closed","mix":"writes","pool":"small","retry":"none","routing":"dns","timeout":"attempt","users":"home","workloads":"one"}
# draws: []
dsqlsim: 1
duration: 120s
warmup: 1s
seed: 613008200
isolation: snapshot
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
network: {us-east-1 - us-east-2: 35ms}
settings: {backup.assumed-size: 200MB, network.connect-round-trips: 7, journal.peer-confirmation: off, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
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
  - {name: app, region: us-east-1, clients: {count: 2, think: exponential(500ms)}, transactions: {let: {id: 'random(1, 2000)'}, steps: [{update: orders(id)}, {insert: audit}, {work: 200ms}]}, keys: {table: orders, space: 2000}, connections: {pool: 5, max-age: 0s, dead-after: 20s}, timeout: 2s, retry: none, routing: {by: dns, policy: weighted, weights: {us-east-1: 70, us-east-2: 30}}, application: {standby: us-east-2, switch: dns, probe: deep, capacity: 50%, scale-up: 10s, scale-first: true}}
# fault:
faults:
  - {id: first, at: 20000ms, for: 53s, disruption: zone, pause: {role: storage}}
