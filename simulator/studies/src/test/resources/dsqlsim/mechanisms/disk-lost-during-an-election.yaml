dsqlsim: 1
name: disk-lost-during-an-election
question: Does a candidate withdraw if its own journal replica loses the vote that it granted?
duration: 3s
seed: 10
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1, partitions: 1, cluster: new}
workload:
  - {name: orders, region: us-east-1, arrivals: 10/s, transactions: {writes: 1}}
faults:
  - at: 82ms
    for: 10ms
    impair:
      between:
        - [{role: journal, zone: us-east-1a}, {role: adjudicator, zone: us-east-1a}]
        - [{role: journal, zone: us-east-1b}, {role: adjudicator, zone: us-east-1b}, {role: journal, zone: us-east-1c}, {role: adjudicator, zone: us-east-1c}]
      delay: 50ms
  - {at: 500ms, for: 10ms, disk: {role: journal, zone: us-east-1b, lose: true}}
settings: {adjudicator.election-time: 500ms}
