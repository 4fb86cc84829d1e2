dsqlsim: 1
name: f09-transfers
question: What share of transfers conflicts on the first attempt in a published stress test?
# 10,000 transfers between two of 1,000 accounts: 908/s, mean 20.1 ms (minimum 9 ms), 6.56 % aborted, 1.0735 attempts each with immediate retries.
# Rate and mean duration are inputs. The preset takes 10.6 ms, and the client spends the remainder before COMMIT.
duration: 120s
warmup: 20s
topology: {regions: [us-east-1], shards: 4, partitions: 4}
workload:
  - name: transfers
    arrivals: 908/s
    transactions: {reads: 0, writes: 2, statements: 2, work: 9500us}
    keys: {space: 1000, distribution: uniform}
    retry: none
