dsqlsim: 1
name: f7-statements
question: What is the latency of a multi-statement transaction when the regions are far apart?
# Statements run locally in 3 ms each. The commit takes one 13 ms round trip to the nearest other region: 3 n + 13.
stop: {attempts: 100}
warmup: 1s
preset: ideal
topology: {regions: [us-east-1, us-east-2], witness: us-west-2}
network:
  us-east-1 - us-east-2: 6.5ms
  us-east-1 - us-west-2: 31ms
  us-east-2 - us-west-2: 26ms
settings:
  adjudicator.leader-placement: us-east-1
  query-processor.write-time: 3ms
workload:
  - name: writers
    region: us-east-1
    arrivals: 1/s
    transactions: {writes: 5, statements: 5, blind: true}
    keys: {space: 1000000, distribution: uniform}
    retry: none
expect:
  - latency.transaction.mean >= 27.99ms
  - latency.transaction.mean <= 28.01ms
