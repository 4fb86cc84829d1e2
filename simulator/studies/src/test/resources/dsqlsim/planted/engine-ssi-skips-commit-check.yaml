dsqlsim: 1
name: engine-ssi-skips-commit-check
duration: 3s
seed: 1
topology:
  architecture: aurora-multi-az
  regions: [us-east-1]
isolation: serializable
tables:
  t: {key: [1..2]}
workload:
  - name: w
    retry: none
    schedule:
      - {at: 1s, steps: [{read: t(1)}, {update: t(2)}, {work: 300ms}]}
      - {at: 1100ms, steps: [{read: t(2)}, {update: t(1)}, {work: 300ms}]}
settings:
  faults.planted-bug: engine-ssi-skips-commit-check
