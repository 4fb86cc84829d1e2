dsqlsim: 1
name: c2-uniform-many-keys
question: What is the abort rate when each transaction writes four of 1000 keys?
# A loss network of 1000 links, circuits of four links held for T = 50 ms, blocked calls cleared: p = 0.262985.
stop: {attempts: 400000}
warmup: 1s
preset: ideal
topology: {regions: [us-east-1]}
workload:
  - name: writers
    arrivals: 500/s
    transactions: {writes: 4, blind: true, work: 50ms}
    keys: {space: 1000, distribution: uniform}
    retry: none
expect:
  - abort-rate >= 0.260185
  - abort-rate <= 0.265785
