dsqlsim: 1
name: c7-serializable
question: How much does the abort rate increase when serializable isolation also validates reads?
# Each transaction reads one of 1000 keys and writes another. Snapshot isolation conflicts on the written key only, serializable on both.
stop: {attempts: 400000}
warmup: 1s
preset: ideal
isolation: serializable
topology: {regions: [us-east-1]}
workload:
  - name: writers
    arrivals: 500/s
    transactions: {reads: 1, writes: 1, blind: true, work: 50ms}
    keys: {space: 1000, distribution: uniform}
    retry: none
