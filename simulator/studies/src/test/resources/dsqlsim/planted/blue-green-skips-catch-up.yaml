dsqlsim: 1
name: blue-green-skips-catch-up
duration: 5s
seed: 1
topology:
  architecture: aurora-multi-az
  regions: [us-east-1]
tables:
  t: {key: [1..1]}
workload:
  - name: w
    retry: none
    schedule:
      - {at: 1s, steps: [{update: t(1)}]}
faults:
  - {at: 1100ms, for: 100ms, blue-green: {}}
settings:
  aurora.green-apply-rate: 1/s
  faults.planted-bug: blue-green-skips-catch-up
