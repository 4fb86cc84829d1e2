dsqlsim: 1
name: slow-witness
question: Does a region go on with a witness that is half a second away?
duration: 120s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 2, partitions: 1}
workload:
  - {name: ohio, region: us-east-2, arrivals: 20/s, transactions: {reads: 2, writes: 2}, keys: {space: 10000, table: t}, timeout: 2s}
  - {name: virginia, region: us-east-1, arrivals: 20/s, transactions: {reads: 2, writes: 2}, keys: {space: 10000, table: t}, timeout: 2s}
faults:
  - {id: far, at: 15s, for: 90s, impair: {isolate: [us-west-2], delay: 250ms}}
  - {id: dark, at: 20s, region-outage: us-east-1}
