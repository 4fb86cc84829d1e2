dsqlsim: 1
name: powerless-longer-than-retention
question: Is storage rebuilt after five minutes without power?
duration: 480s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1, partitions: 1}
workload:
  - {name: orders, region: us-east-1, arrivals: 5/s, transactions: {reads: 2, writes: 2}, keys: {space: 10000, table: t}, timeout: 1s}
faults:
  - {id: dark, at: 20000800us, for: 310s, region-outage: us-east-1}
  - {id: host, at: 20000800us, crash: {role: storage, zone: us-east-1a}}
settings: {storage.replace-after: never}
