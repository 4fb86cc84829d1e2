# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: multi-region-zone-outage
question: One zone of a two-region cluster loses power. Does its region keep serving, and is any data lost?
duration: 50s
warmup: 5s

topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 2
  partitions: 2

workload:
  - name: orders
    region: us-east-1
    arrivals: 30/s
    transactions:
      - {name: order, weight: 8, reads: 2, writes: 2, statements: 3}
      - {name: lookup, weight: 2, reads: 4}
    keys: {space: 100000}
    retry: {attempts: 6, base: 20ms, cap: 2s, jitter: full}
    timeout: 2s
    routing: {failover: [us-east-2]}

faults:
  - id: zone-lost
    at: 20s
    zone-outage: us-east-1a

objectives:
  zone: {rto: 10s, rpo: 0s}

expect:
  - lost == 0
  - violations == 0
