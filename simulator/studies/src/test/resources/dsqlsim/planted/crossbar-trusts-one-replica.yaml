dsqlsim: 1
name: crossbar-trusts-one-replica
duration: 13s
seed: 1
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1, partitions: 1}
workload:
  - name: w1
    retry: none
    keys: {space: 10}
    schedule:
      - {at: 1s, writes: [0]}
      - {at: 5001100us, writes: [3], blind: true}
      - {at: 5001200us, writes: [4], blind: true}
      - {at: 5001300us, writes: [5], blind: true}
      - {at: 5001400us, writes: [6], blind: true}
      - {at: 9500ms, writes: [0]}
      - {at: 9700ms, writes: [1]}
      - {at: 9900ms, writes: [2]}
      - {at: 11000ms, reads: [0]}
      - {at: 11100ms, reads: [0]}
      - {at: 11200ms, reads: [0]}
      - {at: 11300ms, reads: [0]}
      - {at: 11400ms, reads: [0]}
      - {at: 11500ms, writes: [1]}
      - {at: 11600ms, writes: [2]}
      - {at: 11700ms, writes: [2]}
      - {at: 12000ms, reads: [0]}
      - {at: 12100ms, reads: [0]}
      - {at: 12200ms, reads: [0]}
      - {at: 12300ms, reads: [0]}
faults:
  - id: cut-off
    at: 5s
    for: 6s
    partition: {between: [[{role: adjudicator, zone: us-east-1a}, {role: journal, zone: us-east-1a}], [{role: adjudicator, zone: us-east-1b}, {role: journal, zone: us-east-1b}, {role: adjudicator, zone: us-east-1c}, {role: journal, zone: us-east-1c}]]}
  - {id: clients-gone, at: 5040ms, for: 500ms, crash: {role: query-processor}}
  - {id: restart, at: 8500ms, for: 100ms, crash: {role: crossbar, zone: us-east-1a}}
settings: {journal.retention: 2s, faults.planted-bug: crossbar-trusts-one-replica}
