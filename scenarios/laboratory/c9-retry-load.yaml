dsqlsim: 1
name: c9-retry-load
question: What load and success rate do three retries give when attempts fail at random?
# Failures are independent with f = 0.3: load (1 - f^4)/(1 - f) = 1.417, success 1 - f^4 = 0.9919.
duration: 1250s
preset: ideal
topology: {regions: [us-east-1]}
workload:
  - name: writers
    arrivals: 1000/s
    transactions: {writes: 1, blind: true}
    keys: {space: 1000000, distribution: uniform}
    retry: {attempts: 4, delay: 1ms}
faults:
  - {id: failing, at: 1ms, conflict: {share: 30%}}
expect:
  - retry-amplification >= 1.41
  - retry-amplification <= 1.424
  - availability >= 99.1%
