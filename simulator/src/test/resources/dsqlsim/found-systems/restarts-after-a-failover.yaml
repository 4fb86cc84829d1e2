# seed: 1527003093
# features: {"application":"external","architecture":"aurora-global","driver":"wrapper","fault":"rolling-restart","forwarding":"session","loop":"open","mix":"writes","pool":"small","reads":"reader","retry":"default","routing":"own","timeout":"attempt","users":"home","workloads":"two"}
# draws: ["12919","  - {id: second, at: 32919ms, for: 3s, region-outage: us-east-1}\n  - {id: second-response, at: 34819ms, failover: {to: us-east-2, decision-time: 3s}}\n","30s"]
dsqlsim: 1
duration: 120s
warmup: 0s
seed: 1527003093
isolation: snapshot
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2], shards: 1, partitions: 2}
settings: {backup.assumed-size: 200MB, aurora-global.forwarding-share: 10%, backup.start-window: 1h, adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
  route53.interval: 10s, application.accelerator-delay: 30s,
  aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
  aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
  backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
  self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
  self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
  self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s,
  backup.data-size: 1MB, aurora.driver: wrapper, aurora-global.write-forwarding: session}
tables: {orders: {key: [1..2000]}, audit: {}}
workload:
  - {name: app, region: us-east-1, arrivals: 9/s, transactions: {writes: 2, work: 200ms}, keys: {table: orders, space: 2000}, connections: {pool: 5, wait: 10s}, timeout: 15s, routing: {reads: reader}, application: external, autocommit: true}
  - {name: jobs, region: us-east-1, arrivals: 2/s, transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}
# fault:
faults:
  - {id: first, at: 20000ms, rolling-restart: {role: writer, down: 5s, gap: 25s}}
