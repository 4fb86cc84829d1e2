# A zone stalls for 3 s every 49 s. No detector can know before the second stall that it repeats.
dsqlsim: 1
seed: 1733000081
duration: 319s
topology: {architecture: dsql-multi-region, regions: [ap-northeast-1, ap-northeast-2, ap-northeast-3], shards: 3, partitions: 1}
x-clients: &clients {arrivals: 6/s, timeout: 2s, transactions: [{name: order, reads: 2, writes: 2}, {name: lookup, reads: 2}]}
workload:
  - {<<: *clients, name: ap-northeast-1a, region: ap-northeast-1, zone: ap-northeast-1a}
  - {<<: *clients, name: ap-northeast-1b, region: ap-northeast-1, zone: ap-northeast-1b}
  - {<<: *clients, name: ap-northeast-1c, region: ap-northeast-1, zone: ap-northeast-1c}
  - {<<: *clients, name: ap-northeast-2a, region: ap-northeast-2, zone: ap-northeast-2a}
  - {<<: *clients, name: ap-northeast-2b, region: ap-northeast-2, zone: ap-northeast-2b}
  - {<<: *clients, name: ap-northeast-2c, region: ap-northeast-2, zone: ap-northeast-2c}
  - {<<: *clients, name: ap-northeast-3a, region: ap-northeast-3, zone: ap-northeast-3a}
  - {<<: *clients, name: ap-northeast-3b, region: ap-northeast-3, zone: ap-northeast-3b}
  - {<<: *clients, name: ap-northeast-3c, region: ap-northeast-3, zone: ap-northeast-3c}
faults: [{at: 5s, for: 2958ms, every: 49309ms, count: 7, impair: {isolate: [ap-northeast-1b], delay: 2792ms}}]
