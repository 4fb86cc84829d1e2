dsqlsim: 1
name: c1-uniform-one-key
question: What is the abort rate under first-committer-wins when each transaction writes one of 1000 uniformly chosen keys?
# A commit blocks its key for the window T = 100 ms, and an abort does not: p = aT/(1+aT) = 1/6, with a = 2000/1000 per second.
stop: {attempts: 400000}
warmup: 1s
preset: ideal
topology: {regions: [us-east-1]}
workload:
  - name: writers
    arrivals: 2000/s
    transactions: {writes: 1, blind: true, work: 100ms}
    keys: {space: 1000, distribution: uniform}
    retry: none
expect:
  - abort-rate >= 0.164267
  - abort-rate <= 0.169067
