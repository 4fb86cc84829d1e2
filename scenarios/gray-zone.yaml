# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: gray-zone
question: A zone has a gray failure, with high latency, packet loss and a temporary one-way partition. How are clients affected?
duration: 90s
warmup: 10s

topology:
  architecture: dsql-single-region
  regions: [us-east-1]
  shards: 2
  partitions: 2

workload:
  - name: orders
    region: us-east-1
    arrivals: 200/s
    transactions:
      - {name: order, weight: 8, reads: 2, writes: 2, statements: 3}
      - {name: lookup, weight: 2, reads: 4}
    keys: {space: 100000}
    retry: {attempts: 6, base: 20ms, cap: 2s, jitter: full}
    timeout: 2s

faults:
  - id: slow-processors
    at: 20s
    for: 40s
    slow: {role: query-processor, zone: us-east-1b, factor: x5}
  - id: lossy-links
    at: 25s
    for: 30s
    impair: {isolate: [us-east-1b], delay: exponential(5ms), loss: 2%, share: 50%}
  - id: one-way
    at: 40s
    for: 10s
    partition: {isolate: [us-east-1b], direction: inbound}

expect:
  - rpo == 0s
  - lost == 0
  - availability >= 85%
  - violations == 0
