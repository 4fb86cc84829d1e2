dsqlsim: 1
name: refuses-what-it-forgot
duration: 30s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1}
workload:
  - {name: va, region: us-east-1, arrivals: 20/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}}
faults:
  - {at: 5s, for: 4s, partition: {between: [[{role: adjudicator}],[{role: query-processor, zone: us-east-1b}]], direction: outbound}}
  - {at: 8s, for: 1s, crash: {role: adjudicator-leader}}
settings: {faults.planted-bug: refuses-what-it-forgot, journal.retention: 1s, network.connection-timeout: 1s}
