dsqlsim: 1
name: lost-membership-news
question: Does an evicted region catch up if the journals miss the first news of a membership?
duration: 22s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 2, partitions: 1}
workload:
  - {name: orders, region: us-east-1, arrivals: 20/s, transactions: {reads: 1, writes: 1}}
faults:
  - {at: 1s, for: 4s, partition: {isolate: [us-east-2]}}
  - at: 1s
    for: 6s
    impair:
      between: [{role: control-plane}, {role: journal}]
      loss: 100%
      datagrams: true
settings: {adjudicator.promise-interval: 20ms, membership.stable-time: 1s}
