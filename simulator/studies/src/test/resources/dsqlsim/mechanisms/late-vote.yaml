dsqlsim: 1
name: late-vote
question: The vote of a superseded leader comes when its transaction has committed with that of its successor; is anything wrong?
duration: 3s
seed: 10
topology:
  architecture: dsql-single-region
  regions: [us-east-1]
  shards: 4
  partitions: 1
workload:
  - name: w1
    region: us-east-1
    keys: {space: 5}
    retry: {attempts: 7, base: 1ms, cap: 1s, jitter: decorrelated, unknown: retry}
    schedule:
      - {at: 1589.829647ms, writes: [0]}
      - {at: 1657.134799ms, writes: [1]}
      - {at: 1744.569955ms, writes: [0]}
      - {at: 1874.400985ms, writes: [4, 2]}
faults:
  - id: f1
    at: 1548ms
    for: 199ms
    partition: {between: [[{role: journal, zone: us-east-1b}, {role: adjudicator, zone: us-east-1b}], [{role: journal, zone: us-east-1a}, {role: adjudicator, zone: us-east-1a}, {role: journal, zone: us-east-1c}, {role: adjudicator, zone: us-east-1c}]]}
  - id: f2
    at: 1859ms
    for: 100ms
    impair: {between: [[{role: journal, zone: us-east-1c}, {role: adjudicator, zone: us-east-1c}], [{role: journal, zone: us-east-1a}, {role: adjudicator, zone: us-east-1a}, {role: journal, zone: us-east-1b}, {role: adjudicator, zone: us-east-1b}]], delay: 200ms}
settings:
  journal.persist: 'lognormal(p50 1.5ms, p99 20ms)'
  journal.catch-up-rate: x20
  adjudicator.election-timeout: 30ms..400ms

