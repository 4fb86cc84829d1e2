dsqlsim: 1
name: x2-windows
question: What is the abort rate on one key when transactions differ in duration?
# Commits are a renewal process: p = 1 - 1/(a * mean), mean = integral of exp(-a * integral of F). Two classes of 20 and 100 ms, 10/s and 15/s:
# mean = T1 + (1-g)/a1 + g/(a1+a2) with g = exp(-a1 (T2-T1)), so 0.214961 of the short and 0.806824 of the long transactions abort.
stop: {attempts: 200000}
warmup: 2s
preset: ideal
topology: {regions: [us-east-1]}
workload:
  - name: short
    arrivals: 10/s
    transactions: {writes: 1, blind: true, work: 20ms}
    keys: {table: hot, space: 1}
    retry: none
  - name: long
    arrivals: 15/s
    transactions: {writes: 1, blind: true, work: 100ms}
    keys: {table: hot, space: 1}
    retry: none
