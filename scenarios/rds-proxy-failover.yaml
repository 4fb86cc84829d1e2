# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: rds-proxy-failover
question: Aurora's writer crashes behind RDS Proxy. What does a pool see that would otherwise wait for DNS?
duration: 60s
warmup: 5s

topology:
  architecture: aurora-multi-az
  regions: [us-east-1]

workload:
  - name: app
    arrivals: 10/s
    transactions: {reads: 1, writes: 1}
    client: hikaricp                 # retries nothing, and keeps connections to a former writer

settings:
  aurora.driver: proxy               # compare with --set aurora.driver=dns

faults:
  - id: writer-crash
    at: 15s
    crash: {role: writer}

expect:
  - rto(us-east-1, write) < 12s      # detection and promotion, without the DNS update
  - gave-up <= 2                     # only transactions that were running fail; new ones wait in the proxy
  - rpo == 0s
  - violations == 0
