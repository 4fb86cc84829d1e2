dsqlsim: 1
name: engine-waits-for-changed-row
duration: 3s
seed: 1
topology:
  architecture: self-managed
  regions: [us-east-1]
tables:
  t: {key: [1..1]}
workload:
  - name: w
    retry: none
    schedule:
      - {at: 1s, steps: [{read: none}, {work: 1s}, {update: t(1)}]}
      - {at: 1200ms, steps: [{update: t(1)}]}
      - {at: 1500ms, steps: [{update: t(1)}, {work: 1s}]}
settings:
  engine.isolation: repeatable-read
  faults.planted-bug: engine-waits-for-changed-row
