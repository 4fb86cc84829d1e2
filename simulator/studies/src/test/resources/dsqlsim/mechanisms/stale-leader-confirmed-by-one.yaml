dsqlsim: 1
name: stale-leader-confirmed-by-one
question: A leader that has not heard that the other region is a member again hands a journal that lost its disk its own old log; is anything lost?
seed: 5
duration: 70s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 1, partitions: 1}
workload:
  - {name: virginia, region: us-east-1, arrivals: 10/s, transactions: {reads: 1, writes: 1}, keys: {space: 100, table: t}, timeout: 2s}
  - {name: ohio, region: us-east-2, arrivals: 10/s, transactions: {reads: 1, writes: 1}, keys: {space: 100, table: t}, timeout: 2s}
settings: {membership.stable-time: 5s}
faults:
  - {id: away, at: 10s, for: 6s, partition: {isolate: [us-east-2]}}
  - {id: no-news, at: 18s, for: 42s, partition: {between: [[{role: control-plane, region: us-east-1}, {role: crossbar, region: us-east-1}, {role: crossbar, region: us-east-2}], [{role: adjudicator, region: us-east-1}]]}}
  - id: leader-cut-off
    at: 26s
    for: 12400ms
    partition: {between: [[{role: journal, region: us-east-1}, {role: adjudicator, region: us-east-1}], [{role: journal, region: us-east-2}, {role: adjudicator, region: us-east-2}, {role: journal, region: us-west-2}]]}
  - {id: disk, at: 38350ms, for: 20ms, disk: {role: journal, region: us-west-2, lose: true}}
  - id: new-leader-cut-off
    at: 38300ms
    for: 8s
    partition: {between: [[{role: journal, region: us-east-2}, {role: adjudicator, region: us-east-2}], [{role: journal, region: us-east-1}, {role: adjudicator, region: us-east-1}, {role: journal, region: us-west-2}]]}
