dsqlsim: 1
name: engine-ssi-ignores-committed-reads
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
      - {at: 1100ms, steps: [{read: t(2)}, {work: 500ms}, {update: t(1)}]}
settings:
  faults.planted-bug: engine-ssi-ignores-committed-reads
