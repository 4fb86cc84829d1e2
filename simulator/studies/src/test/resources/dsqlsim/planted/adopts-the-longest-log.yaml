dsqlsim: 1
name: adopts-the-longest-log
duration: 2s
seed: 7
topology:
  architecture: dsql-single-region
  regions: [us-east-1]
  shards: 1
  partitions: 1
workload:
  - name: w2
    region: us-east-1
    keys: {space: 1}
    retry: none
    schedule:
      - {at: 2s, reads: [0]}
faults:
  - id: f1
    at: 56ms
    for: 1914ms
    impair: {between: [[{role: journal, zone: us-east-1c}, {role: adjudicator, zone: us-east-1c}], [{role: journal, zone: us-east-1a}, {role: adjudicator, zone: us-east-1a}, {role: journal, zone: us-east-1b}, {role: adjudicator, zone: us-east-1b}]], delay: 50ms}
  - {id: f2, at: 1220ms, for: 400ms, impair: {isolate: [us-east-1a], delay: 50ms}}
settings:
  faults.planted-bug: adopts-the-longest-log
  adjudicator.pre-vote: off
