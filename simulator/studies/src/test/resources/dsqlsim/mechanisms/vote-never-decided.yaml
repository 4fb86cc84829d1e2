dsqlsim: 1
name: vote-never-decided
question: Can Virginia be voted out after the witness once voted against Ohio, and crashed before that was decided?
duration: 100s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 2, partitions: 1}
workload:
  - {name: ohio, region: us-east-2, arrivals: 10/s, transactions: {reads: 1, writes: 1}, keys: {space: 1000, table: t}, timeout: 2s}
faults:
  - {id: away, at: 10s, for: 3.1s, partition: {isolate: [us-east-2]}}
  - {id: witness-down, at: 13.05s, for: 500ms, crash: {role: control-plane, region: us-west-2}}
  - {id: virginia-dark, at: 40s, region-outage: us-east-1}
