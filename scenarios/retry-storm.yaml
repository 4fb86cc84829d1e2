# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: retry-storm
question: A quarter of all commits is rejected for ten seconds, and clients retry without backoff. Does the load return to normal?
duration: 60s
warmup: 10s

topology:
  architecture: dsql-single-region
  regions: [us-east-1]
  shards: 2
  partitions: 2

workload:
  - name: impatient
    region: us-east-1
    arrivals: 200/s
    transactions: {reads: 1, writes: 2}
    keys: {space: 10000}
    retry: {attempts: 10, base: 1ms, cap: 100ms, jitter: none}
  - name: patient
    region: us-east-1
    arrivals: 100/s
    transactions: {reads: 1, writes: 2}
    keys: {space: 10000}
    retry: {attempts: 10, base: 20ms, cap: 2s, jitter: full, token-bucket: {capacity: 100, refill: 20/s}}

faults:
  - id: refusals
    at: 20s
    for: 10s
    conflict: {share: 25%, code: OC001}

expect:
  - abort-rate > 15% during refusals
  - abort-rate < 5% during after
  - retry-amplification < 2
  - availability >= 95%
  - violations == 0
