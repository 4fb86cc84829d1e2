dsqlsim: 1
name: c10-scaling
question: How does a low abort rate scale with arrival rate, transaction size, conflict window and database size?
# N = 100000, two keys, lambda T = 100: p = 0.004. Doubling multiplies p by 1.99 (rate), 3.93 (keys), 1.99 (window) and 0.50 (database size).
stop: {attempts: 2000000}
warmup: 1s
preset: ideal
topology: {regions: [us-east-1]}
workload:
  - name: writers
    arrivals: 2000/s
    transactions: {writes: 2, blind: true, work: 50ms}
    keys: {space: 100000, distribution: uniform}
    retry: none
