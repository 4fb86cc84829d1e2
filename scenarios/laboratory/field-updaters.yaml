dsqlsim: 1
name: field-updaters
question: How long do single-row updates of ten clients take in two regions, and how many abort?
# A pgbench run on DSQL's preview, in December 2024.
duration: 120s
warmup: 2s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2}
workload:
  - {name: bench, region: us-east-1, clients: 10, autocommit: true, retry: none, transactions: {writes: 1}, keys: {space: 1000}}
