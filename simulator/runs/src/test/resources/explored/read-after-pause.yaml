dsqlsim: 1
name: read-after-pause
duration: 20s
warmup: 1s
seed: 143217
topology:
  architecture: active-active-lww
  regions: [us-east-1, us-east-2]
  shards: 1
  partitions: 1
workload:
  - name: w1
    region: us-east-1
    arrivals: 50/s
    transactions:
      - {name: t1, reads: 3, writes: 3, statements: 3}
      - {name: t2, reads: 1, writes: 2, statements: 3, for-update: 1, work: 'exponential(2ms)'}
    keys: {space: 33}
    retry: {attempts: 2, base: 64ms, cap: 1s, jitter: none}
    timeout: 2806ms
    connections: {pool: 49}
    routing: {home: us-east-1, failover: [us-east-2]}
faults:
  - {id: f1, at: 4960ms, for: 400ms, every: 710ms, count: 10, pause: [{role: replica}, {role: router}]}
  - {id: f3, at: 10220ms, for: 1780ms, disk: {role: replica, region: us-east-1, lose: true}}
settings:
  active-active-lww.rebuild-time: 2s
