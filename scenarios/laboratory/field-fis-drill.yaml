dsqlsim: 1
name: field-fis-drill
question: AWS FIS fails all connections to one region for two minutes. What does an application with a warm pool and one endpoint see?
# Two runs of the FIS action on a cluster in Virginia and Ohio.
repeat: 21
duration: 170s
warmup: 5s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2}
workload:
  - name: app
    region: us-east-1
    clients: {count: 1, think: 1s}
    transactions: {writes: 1}
    retry: none
    connections: {pool: 1, max-age: 10m}
faults:
  - {id: drill, at: 20s, for: 2m, connection-failure: {target: us-east-1, share: 100%}}
