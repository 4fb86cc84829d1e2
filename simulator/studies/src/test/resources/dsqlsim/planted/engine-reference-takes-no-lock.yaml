dsqlsim: 1
name: engine-reference-takes-no-lock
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
      - {at: 1s, steps: [{lock: t(1)}, {work: 1s}]}
      - {at: 1500ms, steps: [{references: t(1)}]}
settings:
  engine.isolation: repeatable-read
  faults.planted-bug: engine-reference-takes-no-lock
