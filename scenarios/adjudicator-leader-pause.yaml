# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: adjudicator-leader-pause
question: A leader pauses for five seconds and resumes unaware that it was replaced. Does it disrupt the new leader or corrupt data?
duration: 60s
warmup: 10s

topology:
  architecture: dsql-single-region
  regions: [us-east-1]
  shards: 2
  partitions: 2

workload:
  - name: orders
    region: us-east-1
    arrivals: 300/s
    transactions:
      - {name: order, weight: 8, reads: 2, writes: 2, statements: 3}
      - {name: lookup, weight: 2, reads: 4}
    keys: {space: 100000}
    retry: {attempts: 6, base: 20ms, cap: 2s, jitter: full}
    timeout: 2s

faults:
  - id: leader-frozen
    at: 20s
    for: 5s
    pause: {role: adjudicator-leader, shard: 0}

expect:
  - rpo == 0s
  - lost == 0
  - rto(us-east-1, write) < 2s
  - safety(one-leader-per-epoch) == ok
  - violations == 0
