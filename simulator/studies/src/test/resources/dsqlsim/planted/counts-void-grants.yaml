dsqlsim: 1
name: counts-void-grants
duration: 15s
topology: {architecture: dsql-single-region, regions: {us-east-1: {zones: 5}}}
workload:
  - {name: va, region: us-east-1, arrivals: 20/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {at: 1s, for: 11s, crash: {role: adjudicator, zone: us-east-1c}}
  - {at: 1s, for: 11s, crash: {role: adjudicator, zone: us-east-1d}}
  - {at: 1s, for: 11s, crash: {role: adjudicator, zone: us-east-1e}}
  - {at: 5s, for: 7s, partition: {between: [[{role: adjudicator, zone: us-east-1a}],[{role: adjudicator, zone: us-east-1b},{role: journal, zone: us-east-1b}]]}}
  - {at: 5s, for: 1850ms, partition: {between: [[{role: adjudicator, zone: us-east-1a}],[{role: journal, zone: us-east-1c}]]}}
  - {at: 5s, for: 1850ms, impair: {between: [{role: adjudicator, zone: us-east-1b},{role: journal, zone: us-east-1d}], delay: 1150ms}}
  - {at: 6850ms, for: 1ms, disk: {role: journal, zone: us-east-1c, lose: true}}
  - {at: 6930ms, for: 4s, partition: {between: [[{role: adjudicator, zone: us-east-1a}],[{role: journal, zone: us-east-1d}]]}}
settings: {faults.planted-bug: counts-void-grants, adjudicator.pre-vote: off, journal.catch-up-rate: unlimited, journal.replicas: 5, journal.quorum: 3, adjudicator.election-timeout: 1s..2s, network.connection-timeout: 1s}
