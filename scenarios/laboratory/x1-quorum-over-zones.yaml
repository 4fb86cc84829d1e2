dsqlsim: 1
name: x1-quorum-over-zones
question: What is the commit latency when the network delay to each replica is exponentially distributed?
# The round trip to the faster of two other zones is the minimum of two Erlang(2) variables of 1 ms: 1.25 ms. Two of three clients are in another zone, which adds 2 ms.
# Heartbeats use a separate connection (network.heartbeats: apart), so they do not delay commits.
stop: {attempts: 50000}
warmup: 1s
preset: ideal
topology: {regions: [us-east-1]}
network: {zone: exponential(1ms)}
settings:
  adjudicator.keepalive-interval: 1s
  adjudicator.election-timeout: 10s..20s
workload:
  - name: writers
    arrivals: 2/s
    transactions: {writes: 1, blind: true}
    keys: {space: 1000000, distribution: uniform}
    retry: none
