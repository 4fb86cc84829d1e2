dsqlsim: 1
name: slow-link-and-votes
question: The link between two regions is slower by 40 ms for a while; do transactions over two shards still commit?
duration: 60s
warmup: 1s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 2}
workload:
  - name: w
    region: us-east-1
    arrivals: 50/s
    transactions: {reads: 2, writes: 2, shards: 2}
    keys: {space: 100000}
    retry: {attempts: 3, base: 50ms, cap: 1s, jitter: none}
faults:
  - {id: slow, at: 15s, for: 30s, impair: {between: [us-east-1, us-east-2], delay: 40ms}}
