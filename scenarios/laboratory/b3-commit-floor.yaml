dsqlsim: 1
name: b3-commit-floor
question: What minimum commit latency does distance impose when client and leader are in the same or in different regions?
# RTT(client, leader) + RTT(leader, nearest other journal region): 13 + 13 ms here, or 13 ms with the client in the leader's region.
stop: {attempts: 100}
warmup: 1s
preset: ideal
topology: {regions: [us-east-1, us-east-2], witness: us-west-2}
network:
  us-east-1 - us-east-2: 6.5ms
  us-east-1 - us-west-2: 32ms
  us-east-2 - us-west-2: 26ms
settings:
  adjudicator.keepalive-interval: 1s
  adjudicator.election-timeout: 10s..20s
  adjudicator.leader-placement: us-east-2
workload:
  - name: writers
    region: us-east-1
    arrivals: 1/s
    transactions: {writes: 1, blind: true}
    retry: none
expect:
  - latency.commit.p50 >= 25.999ms
  - latency.commit.p50 <= 26.027ms
