dsqlsim: 1
name: slow-zone-and-hosts
duration: 20s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2}
workload:
  - {name: virginia, region: us-east-1, arrivals: 20/s, timeout: 500ms, transactions: {reads: 2, writes: 2}}
  - {name: ohio, region: us-east-2, arrivals: 20/s, timeout: 500ms, transactions: {reads: 2, writes: 2}}
settings: {adjudicator.promise-interval: 5ms}
faults:
  - {at: 1s, slow: {zone: us-east-2a, factor: x1000}}
  - {at: 1s, slow: {role: query-processor, zone: us-east-2b, pick: 0, factor: x1000}}
  - {at: 1s, slow: {role: query-processor, zone: us-east-2c, pick: 0, factor: x1000}}
  - {at: 1s, crash: {role: query-processor, zone: us-east-2c, pick: 1}}
