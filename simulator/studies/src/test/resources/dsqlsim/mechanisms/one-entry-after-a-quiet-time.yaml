dsqlsim: 1
name: one-entry-after-a-quiet-time
duration: 400s
topology: {architecture: dsql-multi-region, shards: 1}
workload:
  - {name: w, schedule: [{at: 1s, writes: [0]}, {at: 300s, writes: [0]}], keys: {space: 10, table: t}}
  - {name: r, region: us-east-2, arrivals: 1/s, transactions: {reads: 1}, keys: {space: 10, table: t}, timeout: 2s}
faults:
  - {at: 300.015s, partition: {isolate: [us-east-1]}}
