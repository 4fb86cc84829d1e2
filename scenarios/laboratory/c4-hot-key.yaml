dsqlsim: 1
name: c4-hot-key
question: What is the maximum commit rate of a single key?
# A dead-time counter: lambda/(1 + lambda T), T = 50 ms, never more than 20 per second. Swept over 20, 100, 1000, 10000 attempts/s.
stop: {attempts: 200000}
warmup: 1s
preset: ideal
topology: {regions: [us-east-1]}
workload:
  - name: writers
    arrivals: 1000/s
    transactions: {writes: 1, blind: true, work: 50ms}
    keys: {space: 1, distribution: uniform}
    retry: none
sweep:
  vary: {workload.writers.arrivals: [20/s, 100/s, 1000/s, 10000/s]}
  repeat: 3
expect:
  - throughput >= 19.51/s
  - throughput <= 19.71/s
