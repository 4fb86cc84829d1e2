# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: hub-dependency-validation
question: "Resilience Hub's dependency validation test: is the cache a soft dependency, so that service stays healthy without it?"
duration: 45s
warmup: 5s

topology:
  architecture: dsql-single-region
  regions: [us-east-1]

workload:
  - name: lookups
    region: us-east-1
    arrivals: 50/s
    transactions: {reads: 1, writes: 0}
    keys: {space: 50}
    timeout: 2s
    retry: {attempts: 8, base: 50ms, cap: 4s, jitter: full}

cache: {primary: us-east-1}

settings:
  adjudicator.promise-interval: 10ms   # a longer interval makes the simulation faster

faults:
  - id: cache-blocked
    at: 15s
    crash: {role: cache}

expect:                                # a sustained test: health must hold for the whole fault
  - cache-hit-ratio > 50% during before
  - cache-hit-ratio == 0% during cache-blocked
  - availability >= 99.9% during cache-blocked
  - violations == 0
