# A zone's query processors pause for 1.8 s every 4 s. Requests are late, but no client times out and moves to another host.
dsqlsim: 1
duration: 200s
topology: {architecture: dsql-single-region, regions: [eu-west-1], shards: 1, partitions: 1}
workload: [{name: a, region: eu-west-1, zone: eu-west-1a, arrivals: 10/s, timeout: 2s, transactions: {reads: 2, writes: 2}}]
faults: [{at: 5s, for: 1800ms, every: 4s, count: 46, pause: {role: query-processor, zone: eu-west-1a}}]
