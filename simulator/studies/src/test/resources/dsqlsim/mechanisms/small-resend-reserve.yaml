# A paused crossbar does not exhaust the smallest plausible reserve of resent reads.
dsqlsim: 1
name: small-resend-reserve
duration: 8s
seed: 6
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 1
  partitions: 1
tables:
  item: {key: [0..14]}
  parent: {key: [1..3]}
workload:
  - name: w2
    region: us-east-1
    retry: none
    schedule:
      - {at: 7240ms, steps: [{references: item(8)}, {update: parent(3)}, {insert: item(10)}]}
faults:
  - {id: f1, at: 1s, for: 10500ms, pause: {role: crossbar, zone: us-east-1c}}
settings:
  crossbar.hop: lognormal(p50 0.3ms, p99 15ms)
  query-processor.resend-reserve: 20
  clock.drift: 10ppm
