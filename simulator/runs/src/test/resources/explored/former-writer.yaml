dsqlsim: 1
name: former-writer
duration: 8s
seed: 6
topology:
  architecture: aurora-multi-az
  regions: [us-east-1]
  shards: 1
  partitions: 1
workload:
  - name: w1
    region: us-east-1
    transactions:
      - {name: t1, reads: 0, writes: 1}
    keys: {space: 1}
    retry: none
    clients: {count: 2, think: 'uniform(1970ms, 2030ms)'}
  - name: w2
    region: us-east-1
    transactions:
      - {name: t1, reads: 1, writes: 0}
    keys: {space: 1}
    retry: none
    clients: {count: 3, think: 'uniform(1970ms, 2030ms)'}
faults:
  - {id: f1, at: 2s, for: 400ms, impair: {isolate: [us-east-1a], loss: 50%}}
settings:
  aurora.failover-detect: 1s
  aurora.heartbeat: 100ms
  aurora.promotion-time: 'exponential(500ms)'
  aurora.dns-update: 500ms
  aurora-global.write-forwarding: global
