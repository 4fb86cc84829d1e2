# The request to take over a shard arrives twice after a readmission (Election.onHandOver).
dsqlsim: 1
name: repeated-transfer
duration: 8s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 2, partitions: 1}
workload:
  - {name: app, region: us-east-1, arrivals: 20/s, transactions: {reads: 1, writes: 1}, timeout: 2s}
faults:
  - {at: 500ms, for: 2s, partition: {isolate: [us-east-2]}}
  - at: 3s
    for: 2s
    impair:
      between: [[{role: adjudicator, region: us-east-1}], [{role: adjudicator, region: us-east-2}]]
      delay: 2ms
      duplicate: 100%
      datagrams: true
settings:
  adjudicator.promise-interval: 20ms
  membership.heartbeat: 100ms
  membership.detect: 1s
  membership.stable-time: 1s
