# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: query-processor-crash
question: The query processors of one zone crash. Do clients recover by reconnecting?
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
  - id: processors-gone
    at: 20s
    for: 10s
    crash: {role: query-processor, zone: us-east-1a}

expect:
  - rpo == 0s
  - rto(us-east-1, write) < 10s
  - availability >= 98%
  - violations == 0
