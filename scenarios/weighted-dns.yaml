# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: weighted-dns
question: Weighted DNS records send 70 % of the lookups to Virginia. How long do clients use that endpoint after it fails?
duration: 150s
warmup: 5s

topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2

workload:
  - name: app
    region: us-east-2
    arrivals: 10/s
    transactions: {reads: 1, writes: 1}
    timeout: 2s
    retry: none
    routing: {by: dns, policy: weighted, weights: {us-east-1: 70, us-east-2: 30}}

settings:
  routing.dns-ttl: 10s
  route53.interval: 10s
  adjudicator.promise-interval: 20ms # a longer interval makes the simulation faster

faults:
  - id: endpoint-fails
    at: 20s
    connection-failure: {target: us-east-1, share: 100%, mode: drop}

expect:
  - events(endpoint-unhealthy) == 1
  - rto(us-east-2, write) > 15s      # three failed health checks, and the DNS answers' time to live
  - rto(us-east-2, write) < 60s
  - violations == 0
