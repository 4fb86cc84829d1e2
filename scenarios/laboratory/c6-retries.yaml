dsqlsim: 1
name: c6-retries
question: What is the abort rate when clients retry until they succeed, with long random backoff?
# The commit rate equals the arrival rate, so p = lambda0 T/N = 10/s * 50 ms = 0.5, which is two attempts per commit.
duration: 1050s
warmup: 50s
preset: ideal
topology: {regions: [us-east-1]}
workload:
  - name: writers
    arrivals: 10/s
    transactions: {writes: 1, blind: true, work: 50ms}
    keys: {space: 1, distribution: uniform}
    retry: {attempts: unlimited, delay: exponential(2500ms)}
expect:
  - abort-rate >= 0.47
  - abort-rate <= 0.53
