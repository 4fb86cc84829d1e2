dsqlsim: 1
name: mildly-lossy-peer
duration: 25s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2}
workload:
  - {name: virginia, region: us-east-1, arrivals: 20/s, timeout: 2s, transactions: {reads: 2, writes: 2}}
  - {name: ohio, region: us-east-2, arrivals: 20/s, timeout: 2s, transactions: {reads: 2, writes: 2}}
settings: {adjudicator.promise-interval: 5ms}
faults:
  - {at: 1s, impair: {isolate: [us-east-2], loss: 5%}}
