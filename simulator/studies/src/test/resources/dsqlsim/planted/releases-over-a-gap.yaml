dsqlsim: 1
name: releases-over-a-gap
duration: 11s
seed: 1
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1, partitions: 1}
workload:
  - name: w1
    retry: none
    keys: {space: 10}
    schedule:
      - {at: 3100ms, writes: [0], work: 6500ms}
      - {at: 3300ms, writes: [0]}
      - {at: 5000ms, writes: [1]}
      - {at: 6000ms, writes: [2]}
      - {at: 7000ms, writes: [1]}
      - {at: 8500ms, writes: [1]}
faults:
  - {id: cut, at: 3200ms, for: 4800ms, partition: {between: [[{role: crossbar, zone: us-east-1b}], [{role: journal}]]}}
  - {id: away-c, at: 8700ms, for: 2s, crash: {role: adjudicator, zone: us-east-1c}}
  - {id: away-a, at: 8800ms, for: 2s, crash: {role: adjudicator, zone: us-east-1a}}
settings: {journal.retention: 1s, faults.planted-bug: releases-over-a-gap}
