# seed: 1801005760
# features: {"application":"standby","architecture":"dsql-multi-region","fault":"partition","length":"repeating","loop":"closed","mix":"reads","pool":"hikaricp","retry":"default","routing":"client","timeout":"none","users":"remote","workloads":"one"}
# draws: ["37","  - {id: second, at: 37000ms, for: 13s, region-outage: us-east-2}\n"]
dsqlsim: 1
duration: 120s
warmup: 0s
seed: 1801005760
isolation: snapshot
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
settings: {backup.stop-writes: on, network.connect-round-trips: 7, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, storage.snapshot-age: 5m}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-2, clients: {count: 4, think: 1s}, transactions: {reads: 2, work: 20ms}, keys: {table: orders, space: 2000}, client: hikaricp, routing: {failover: [us-east-1]}, application: {standby: us-east-1, switch: operator, decision-time: 5s, probe: deep, capacity: 50%, scale-up: 10s, scale-first: true}}
# fault:
monitoring: [{region: us-east-2, watches: us-east-1, probe: read, every: 1m, alarm: {period: 1m, breaching: 1 of 1}, notification: 1s, reaction: 2s, action: {take-out: us-east-1}}]
faults:
  - {id: first, at: 20000ms, for: 5s, every: 30s, count: 2, disruption: zone, partition: {between: [[us-east-1], [us-east-2]], clients: true}}
