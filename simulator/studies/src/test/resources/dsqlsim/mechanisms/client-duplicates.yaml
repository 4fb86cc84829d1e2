dsqlsim: 1
name: client-duplicates
duration: 8s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1}
workload:
  - {name: va, region: us-east-1, arrivals: 20/s, transactions: {reads: 1, writes: 2}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {at: 1s, for: 5s, impair: {isolate: [{role: query-processor}], clients: true, duplicate: 5%, datagrams: true}}
