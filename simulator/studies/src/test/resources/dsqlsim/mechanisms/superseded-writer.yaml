dsqlsim: 1
name: superseded-writer
question: An old writer wakes up when another writes; does a transaction on it see what it can't know?
duration: 2500ms
seed: 80
topology:
  architecture: aurora-multi-az
  regions: [us-east-1]
  shards: 1
  partitions: 1
isolation: serializable
workload:
  - name: w2
    region: us-east-1
    keys: {space: 3}
    retry: {attempts: 5, base: 17ms, cap: 1s, jitter: none, unknown: retry}
    timeout: 262ms
    schedule:
      - {at: 100ms, writes: [0]}
      - {at: 900ms, writes: [1]}
      - {at: 1s, reads: [1], writes: [2], statements: 3}
      - {at: 1s, reads: [2], writes: [1]}
faults:
  - {id: f2, at: 130ms, for: 2s, pause: {role: writer, zone: us-east-1a}}
settings:
  aurora.failover-detect: 1s
  aurora.promotion-time: 100ms
  aurora.dns-update: 500ms
  aurora.dns-ttl: 1s
