# Found by dsqlsim explore: run 591 of seed 4101, budget survivable. Reproduce: dsqlsim replay small-resend-reserve.yaml --budget survivable
#
# liveness is violated (partial-service).
# in a longer run with a permanent fault and a fifth of the load, only 164 of 176 write attempts of workload probe-us-east-1 (93 %) were served between 36.5 s and 66.5 s, although fault f1 is survivable.
# T1 (w2, from us-east-1) began at 7.240000 s with start timestamp 7.240193 s, referenced rows 8, updated rows 17, inserted, deleted or rewrote rows 10, and was still open at the end of the run.
# Fault f1 (pause from 1.000000 s to 11.500000 s) is required: the violation does not occur without it.
dsqlsim: 1
name: liveness-591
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
  query-processor.resend-reserve: 2
  clock.drift: 10ppm
