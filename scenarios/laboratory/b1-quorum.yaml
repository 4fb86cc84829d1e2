dsqlsim: 1
name: b1-quorum
question: How long does a commit wait for two of three replicas with exponentially distributed disk latency?
# Second order statistic of three exponential(10 ms) variables: mean 8.3333 ms, sd 6.0093 ms, p99 28.319 ms.
stop: {attempts: 1000000}
warmup: 1s
preset: ideal
topology: {regions: [us-east-1]}
settings:
  adjudicator.keepalive-interval: 1s
  adjudicator.election-timeout: 10s..20s
  journal.persist: exponential(10ms)
  journal.replicas: 3
  journal.quorum: 2
workload:
  - name: writers
    clients: {count: 1, think: 500ms}
    transactions: {writes: 1, blind: true}
    keys: {space: 1000000, distribution: uniform}
    retry: none
expect:
  - latency.commit.mean >= 8.309ms
  - latency.commit.mean <= 8.358ms
  - latency.commit.p99 >= 28.03ms
  - latency.commit.p99 <= 28.61ms
