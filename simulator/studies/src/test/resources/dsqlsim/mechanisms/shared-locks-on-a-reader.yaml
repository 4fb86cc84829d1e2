# A serializable transaction reads twice on a demoted writer, while the new writer changes its first row.
dsqlsim: 1
name: shared-locks-on-a-reader
duration: 3s
seed: 7
topology:
  architecture: aurora-multi-az
  regions: [us-east-1]
  shards: 1
  partitions: 1
isolation: serializable
workload:
  - name: w1
    region: us-east-1
    keys: {space: 4}
    retry: none
    schedule:
      - {at: 2s, writes: [0]}
      - {at: 2900ms, writes: [1]}
      - {at: 2920ms, writes: [2]}
  - name: w2
    region: us-east-1
    keys: {space: 4}
    retry: none
    schedule:
      - {at: 2922ms, reads: [2, 3], statements: 3}
faults:
  - {id: f1, at: 70ms, for: 500ms, impair: {isolate: [us-east-1a], loss: 50%}}
settings:
  aurora.failover-detect: 500ms
  aurora.heartbeat: 100ms
  aurora.restart-time: 200ms
  aurora.dns-update: 500ms
  engine.serializable: shared-locks
