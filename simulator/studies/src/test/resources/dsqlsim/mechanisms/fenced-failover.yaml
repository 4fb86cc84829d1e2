# A failover fences a healthy primary, and must wait for the commits that the lag still holds back.
dsqlsim: 1
duration: 8s
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
settings: {aurora-global.lag: 500ms, aurora-global.fence-time: 500ms, aurora-global.failover-time: 2s, aurora.promotion-time: 100ms, aurora-global.dns-update: 100ms, aurora.dns-ttl: 100ms, aurora-global.rebuild-time: 1s, aurora.restart-time: 100ms}
workload:
  - {name: app, arrivals: 20/s, transactions: {writes: 1}}
faults:
  - {id: drill, at: 1s, failover: {to: us-east-2}}
