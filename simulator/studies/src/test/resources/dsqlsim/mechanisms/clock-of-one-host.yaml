dsqlsim: 1
name: clock-of-one-host
question: Do the clients of a host get another one when its clock gives no bound?
duration: 40s
topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 2, partitions: 1}
workload:
  - {name: orders, region: us-east-1, arrivals: 50/s, transactions: {reads: 1, writes: 1}, keys: {space: 100000, table: t}, timeout: 1s}
faults:
  - {id: clock, at: 10s, for: 25s, clock: {target: {role: query-processor, zone: us-east-1a}, disrupt: true}}
