# A slow disk of another design stayed slow after it had healed.
dsqlsim: 1
name: slow-disk-heals-everywhere
duration: 25s
topology: {architecture: active-active-lww, regions: [us-east-1, us-east-2], shards: 2}
workload:
  - {name: w1, region: us-east-1, arrivals: 10/s, transactions: {reads: 1, writes: 2}, keys: {space: 5000, table: t}, timeout: 2s}
  - {name: w2, region: us-east-2, arrivals: 10/s, transactions: {reads: 1, writes: 2}, keys: {space: 5000, table: t}, timeout: 2s}
faults:
  - {at: 10s, for: 1s, disk: {target: us-east-1, slow: x10000}}
