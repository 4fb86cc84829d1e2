dsqlsim: 1
name: superseded-writer
duration: 6s
seed: 6
topology:
  architecture: aurora-multi-az
  regions: [us-east-1]
  shards: 1
  partitions: 1
isolation: serializable
workload:
  - name: w1
    region: us-east-1
    transactions:
      - {name: t1, reads: 3, writes: 2, work: 'exponential(37ms)'}
      - {name: t2, reads: 0, writes: 1}
    keys: {space: 5}
    retry: none
    clients: {count: 6, think: 'uniform(1830ms, 1890ms)'}
faults:
  - {id: f1, at: 1860ms, for: 50ms, impair: {isolate: [us-east-1a], loss: 50%}}
settings:
  aurora.failover-detect: 500ms
  aurora.heartbeat: 100ms
  aurora.driver: wrapper
