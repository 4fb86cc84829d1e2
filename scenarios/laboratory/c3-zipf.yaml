dsqlsim: 1
name: c3-zipf
question: What are the abort rate and the hottest key's throughput when 1000 keys follow a Zipf distribution?
# Sum over keys of p_i times (lambda p_i T)/(1 + lambda p_i T), T = 50 ms: p = 0.154059, hottest key 11.28 commits/s.
stop: {attempts: 400000}
warmup: 1s
preset: ideal
topology: {regions: [us-east-1]}
workload:
  - name: writers
    arrivals: 200/s
    transactions: {writes: 1, blind: true, work: 50ms}
    keys: {space: 1000, distribution: zipf, skew: 0.99}
    retry: none
expect:
  - abort-rate >= 0.151759
  - abort-rate <= 0.156359
