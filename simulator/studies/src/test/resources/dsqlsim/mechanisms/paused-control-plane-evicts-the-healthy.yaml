dsqlsim: 1
name: paused-control-plane-evicts-the-healthy
question: Does a control plane that slept for 2.5 s vote out a region where nothing was wrong?
duration: 120s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 2, partitions: 1}
workload:
  - {name: ohio, region: us-east-2, arrivals: 5/s, transactions: {reads: 1, writes: 1}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {id: f, at: 10s, for: 2.5s, pause: {role: control-plane, region: us-east-1}}
