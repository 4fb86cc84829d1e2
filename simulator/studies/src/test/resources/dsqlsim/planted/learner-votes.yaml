dsqlsim: 1
name: learner-votes
duration: 500ms
seed: 11
topology:
  architecture: dsql-single-region
  regions: [us-east-1]
  shards: 3
  partitions: 1
workload:
  - name: w2
    region: us-east-1
    keys: {space: 3}
    retry: none
    schedule:
      - {at: 130ms, writes: [2]}
faults:
  - id: f3
    at: 122ms
    for: 100ms
    impair: {between: [[{role: journal, zone: us-east-1c}, {role: adjudicator, zone: us-east-1c}], [{role: journal, zone: us-east-1a}, {role: adjudicator, zone: us-east-1a}, {role: journal, zone: us-east-1b}, {role: adjudicator, zone: us-east-1b}]], delay: 200ms}
  - {id: f5, at: 200ms, for: 10ms, disk: {role: journal, zone: us-east-1b, lose: true}}
settings:
  adjudicator.keepalive-interval: 10ms
  adjudicator.election-timeout: 30ms..400ms
  faults.planted-bug: learner-votes
