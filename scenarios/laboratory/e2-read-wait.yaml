dsqlsim: 1
name: e2-read-wait
question: How long does a read wait at storage for the heartbeat that covers its start timestamp?
# Uniform within the 1 ms heartbeat interval, plus 0.5 ms from the adjudicator, minus 0.25 ms from the query processor: mean 0.75 ms.
stop: {attempts: 200000}
warmup: 1s
preset: ideal
topology: {regions: [us-east-1]}
network:
  adjudicator - storage: 0.5ms
  query-processor - storage: 0.25ms
settings:
  adjudicator.promise-interval: 1ms
workload:
  - name: readers
    arrivals: 100/s
    transactions: {reads: 1}
    keys: {space: 1000000, distribution: uniform}
    retry: none
expect:
  - read-wait.mean >= 0.747ms
  - read-wait.mean <= 0.753ms
