dsqlsim: 1
name: answer-the-unaware
duration: 14s
seed: 1
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1, partitions: 1}
workload:
  - {name: w1, retry: none, keys: {space: 10}, schedule: [{at: 1s, writes: [0]}, {at: 7500ms, writes: [1], blind: true}, {at: 12s, reads: [1]}]}
faults:
  - id: leader-alone
    at: 5s
    for: 6s
    partition: {between: [[{role: adjudicator, zone: us-east-1a}, {role: journal, zone: us-east-1a}], [{role: adjudicator, zone: us-east-1b}, {role: journal, zone: us-east-1b}, {role: adjudicator, zone: us-east-1c}, {role: journal, zone: us-east-1c}, {role: crossbar}]]}
  - {id: late-requests, at: 5s, for: 3400ms, partition: {between: [[{role: query-processor}], [{role: adjudicator, zone: us-east-1a}]]}}
  - {id: no-news, at: 5s, for: 6s, partition: {between: [[{role: crossbar}], [{role: query-processor}]]}}
  - {id: late-answers, at: 5s, for: 6s, partition: {between: [[{role: adjudicator, zone: us-east-1b}, {role: adjudicator, zone: us-east-1c}], [{role: query-processor}]], direction: outbound}}
settings: {limits.transaction-age: 800ms, adjudicator.election-timeout: 100ms..4000ms, query-processor.commit-timeout: 50ms, faults.planted-bug: answer-the-unaware}
