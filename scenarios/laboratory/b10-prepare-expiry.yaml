dsqlsim: 1
name: b10-prepare-expiry
question: How often does a row reservation expire before the last vote arrives?
# Vote times are uniform from 0 to 20 ms and reservations last 15 ms. The range of three uniform variables exceeds 0.75 with probability 0.15625.
stop: {attempts: 400000}
warmup: 1s
preset: ideal
topology: {regions: [us-east-1], shards: 3}
settings:
  adjudicator.keepalive-interval: 1s
  adjudicator.election-timeout: 10s..20s
  adjudicator.vote-time: uniform(0ms, 20ms)
  adjudicator.promise-timeout: 15ms
workload:
  - name: writers
    arrivals: 1/s
    transactions: {writes: 3, shards: 3, blind: true}
    keys: {space: 1000000, distribution: uniform}
    retry: none
