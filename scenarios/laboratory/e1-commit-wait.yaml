dsqlsim: 1
name: e1-commit-wait
question: How long is the commit wait when the clock error bound is 4 ms?
# The timestamp is the latest possible time, and the commit waits until the earliest possible time passes it: twice the bound, 8 ms.
stop: {attempts: 200000}
warmup: 1s
preset: ideal
topology: {regions: [us-east-1]}
clocks:
  - {bound: 4ms}
workload:
  - name: writers
    arrivals: 100/s
    transactions: {writes: 1, blind: true}
    keys: {space: 1000000, distribution: uniform}
    retry: none
