dsqlsim: 1
name: f07-hot-row
question: What is the maximum update rate of one contended row in a single region?
# An Aurora DSQL engineer reports about 140/s for any number of clients: one commit per pass through query processor, journal and storage (7 ms).
duration: 120s
warmup: 20s
topology: {regions: [us-east-1]}
workload:
  - name: writers
    clients: {count: 100, think: 0ms}
    transactions: {reads: 0, writes: 1}
    keys: {space: 1}
    retry: {attempts: 1000, base: 10ms, cap: 1s, jitter: full}
    connections: {pool: 100}
