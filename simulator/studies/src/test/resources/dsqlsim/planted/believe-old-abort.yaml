dsqlsim: 1
name: believe-old-abort
duration: 5s
seed: 38
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 2
  partitions: 1
workload:
  - name: w1
    region: us-east-2
    keys: {space: 2}
    retry: none
    schedule:
      - {at: 2660ms, number: 134, writes: [1, 0]}
faults:
  - id: f1
    at: 1s
    for: 5s
    impair: {isolate: [{role: query-processor}], jitter: 'exponential(130ms)', datagrams: true}
  - id: f2
    at: 2997ms
    for: 988ms
    partition: {between: [{role: adjudicator-leader, shard: 0}, [{role: journal, shard: 0}, {role: adjudicator-standby, shard: 0}, {role: crossbar}]]}
settings:
  adjudicator.keepalive-interval: 50ms
  adjudicator.election-timeout: 150ms..900ms
  adjudicator.election-time: 50ms
  faults.planted-bug: believe-old-abort
