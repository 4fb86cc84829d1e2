dsqlsim: 1
name: b10-prepare-latency
question: How long does it take to collect the votes of five shards with exponentially distributed vote times?
# The expected maximum of five exponential(5 ms) variables is 11.4167 ms.
stop: {attempts: 400000}
warmup: 1s
preset: ideal
topology: {regions: [us-east-1], shards: 5}
settings:
  adjudicator.keepalive-interval: 1s
  adjudicator.election-timeout: 10s..20s
  adjudicator.vote-time: exponential(5ms)
workload:
  - name: writers
    arrivals: 1/s
    transactions: {writes: 5, shards: 5, blind: true}
    keys: {space: 1000000, distribution: uniform}
    retry: none
expect:
  - latency.commit.mean >= 11.378ms
  - latency.commit.mean <= 11.455ms
