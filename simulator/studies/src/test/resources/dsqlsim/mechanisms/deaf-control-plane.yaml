dsqlsim: 1
name: deaf-control-plane
question: Is a healthy region voted out whose control plane hears nobody?
duration: 110s
seed: 1
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 2, partitions: 2}
workload:
  - {name: v, region: us-east-1, clients: {count: 12, think: 200ms}, transactions: {reads: 2, writes: 2}, keys: {space: 20000, table: t}}
  - {name: o, region: us-east-2, clients: {count: 12, think: 200ms}, transactions: {reads: 2, writes: 2}, keys: {space: 20000, table: t}}
faults:
  - {id: f, at: 15s, for: 15s, partition: {isolate: [{role: control-plane, region: us-east-1}], direction: inbound}}
