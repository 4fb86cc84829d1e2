# A candidate beside a learner restarts, seeks the same epoch again, and receives the grants for its earlier incarnation.
dsqlsim: 1
name: restarted-candidate
duration: 6s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1, partitions: 1}
workload:
  - {name: app, arrivals: 20/s, transactions: {reads: 1, writes: 1}, timeout: 2s}
faults:
  - {at: 1s, for: 2s, crash: {role: adjudicator, zone: us-east-1a}}
  - {at: 1s, for: 2s, crash: {role: adjudicator, zone: us-east-1c}}
  - {at: 1s, for: 10ms, disk: {role: journal, zone: us-east-1b, lose: true}}
  - {at: 1s, for: 1s, impair: {between: [[{role: adjudicator, zone: us-east-1b}], [{role: journal}]], delay: 250ms}}
  - {at: 1210ms, for: 1ms, crash: {role: adjudicator, zone: us-east-1b}}
settings:
  adjudicator.election-timeout: 190ms..200ms
  adjudicator.pre-vote: off
