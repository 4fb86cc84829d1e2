dsqlsim: 1
name: loss-is-healed
question: Does anybody wait once lost connections are healed?
duration: 45s
seed: 1
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 1, partitions: 2}
workload:
  - {name: v, region: us-east-1, clients: {count: 12, think: 200ms}, transactions: {reads: 2, writes: 2}, keys: {space: 20000, table: t}}
  - {name: o, region: us-east-2, clients: {count: 12, think: 200ms}, transactions: {reads: 2, writes: 2}, keys: {space: 20000, table: t}}
faults:
  - {id: f, at: 15s, for: 15s, impair: {isolate: [us-east-1], loss: 100%, share: 30%}}
settings: {health.detector: off} # An evicted region would stay out for a minute.
