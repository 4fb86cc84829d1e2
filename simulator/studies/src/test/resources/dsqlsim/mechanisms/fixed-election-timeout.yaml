dsqlsim: 1
name: fixed-election-timeout
duration: 4s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 3}
workload:
  - {name: virginia, region: us-east-1, arrivals: 20/s, timeout: 500ms, transactions: {reads: 2, writes: 2}}
settings: {adjudicator.promise-interval: 5ms, adjudicator.election-timeout: 200ms}
faults:
  - {at: 1s, zone-outage: us-east-1a}
