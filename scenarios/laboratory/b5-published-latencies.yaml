dsqlsim: 1
name: b5-published-latencies
question: Does the calibrated preset reproduce the latencies that the DSQL paper reports for Virginia and Ohio?
# Figures 6 and 7: COMMIT p99 29.2 / 30.1 ms, SELECT 2.1 / 1.8 ms, UPDATE 3.4 / 2.9 ms, read-only COMMIT 1.4 / 1.1 ms.
duration: 320s
warmup: 20s
topology: {regions: [us-east-1, us-east-2], witness: us-west-2, shards: 4, partitions: 4}
workload:
  - {name: write-1, region: us-east-1, arrivals: 50/s, transactions: {reads: 0, writes: 1}, retry: none}
  - {name: write-2, region: us-east-2, arrivals: 50/s, transactions: {reads: 0, writes: 1}, retry: none}
  - {name: read-1, region: us-east-1, arrivals: 50/s, transactions: {reads: 2, statements: 2}, retry: none}
  - {name: read-2, region: us-east-2, arrivals: 50/s, transactions: {reads: 2, statements: 2}, retry: none}
