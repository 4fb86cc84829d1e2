dsqlsim: 1
name: two-evictions-at-once
question: The full regions lose each other while the witness restarts with a vote that was not decided; is only one voted out?
seed: 5
duration: 130s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 2, partitions: 1}
workload:
  - {name: virginia, region: us-east-1, arrivals: 10/s, transactions: {reads: 1, writes: 1}, keys: {space: 1000, table: t}, timeout: 2s}
  - {name: ohio, region: us-east-2, arrivals: 10/s, transactions: {reads: 1, writes: 1}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {id: apart, at: 10s, for: 20s, partition: {between: [us-east-1, us-east-2]}}
  - {id: witness-down, at: 13.03s, for: 485ms, crash: {role: control-plane, region: us-west-2}}
