dsqlsim: 1
name: engine-reference-ignores-delete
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
      - {at: 1s, steps: [{read: none}, {work: 1s}, {references: t(1)}]}
      - {at: 1500ms, steps: [{delete: t(1)}]}
settings:
  engine.isolation: repeatable-read
  faults.planted-bug: engine-reference-ignores-delete
