dsqlsim: 1
name: storage-restarts
question: Does storage go on from its disk after a power cut of a second?
duration: 30s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 2, partitions: 1}
workload:
  - {name: orders, region: us-east-1, arrivals: 50/s, transactions: {reads: 1, writes: 1}, keys: {space: 100000, table: t}, timeout: 1s, retry: {attempts: 1}}
faults:
  - {id: power, at: 10s, for: 1s, crash: {role: storage}}
