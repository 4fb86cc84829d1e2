dsqlsim: 1
name: clients-cut-off
duration: 60s
warmup: 1s
topology: {architecture: dsql-single-region, regions: [us-east-1]}
workload:
  - name: w
    region: us-east-1
    clients: {count: 20, think: 50ms}
    transactions: {reads: 1, writes: 1}
    keys: {space: 1000}
    connections: {pool: 20}
faults:
  - {id: cut, at: 10s, for: 20s, partition: {isolate: [us-east-1], clients: true}}
