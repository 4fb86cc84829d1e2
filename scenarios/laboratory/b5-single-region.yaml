dsqlsim: 1
name: b5-single-region
question: Does the calibrated preset reproduce the latencies that the DSQL paper reports for a single region?
# Figures 6 and 7: COMMIT p99 7.4 ms, SELECT 1.4 ms, UPDATE 2.3 ms, read-only COMMIT 1.1 ms.
duration: 320s
warmup: 20s
topology: {regions: [us-east-1], shards: 4, partitions: 4}
workload:
  - {name: write-1, region: us-east-1, arrivals: 50/s, transactions: {reads: 0, writes: 1}, retry: none}
  - {name: read-1, region: us-east-1, arrivals: 50/s, transactions: {reads: 2, statements: 2}, retry: none}
