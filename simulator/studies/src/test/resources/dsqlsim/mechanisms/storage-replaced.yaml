dsqlsim: 1
name: storage-replaced
question: The run ends before storage has been replaced; is that told from a standstill?
duration: 6s
seed: 1
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1, partitions: 1}
workload:
  - {name: w1, arrivals: 20/s, transactions: [{reads: 1, writes: 1}], keys: {space: 50}, timeout: 300ms}
faults:
  - {id: away, at: 1s, for: 100ms, disk: {role: storage, lose: true}}
