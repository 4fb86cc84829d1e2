# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: cache-promotion
question: The primary region of a cache fails. How stale are reads before and after an operator promotes the other region?
duration: 210s
warmup: 20s

topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2

workload:
  - name: lookups
    region: us-east-2
    arrivals: 100/s
    transactions: {reads: 1, writes: 0}
    keys: &rows {table: products, space: 200}
    timeout: 2s
    retry: &patience {attempts: 8, base: 50ms, cap: 4s, jitter: full}
  - name: changes
    region: us-east-2
    arrivals: 20/s
    transactions: {reads: 0, writes: 1}
    keys: *rows
    timeout: 2s
    retry: *patience

cache: {primary: us-east-1, secondaries: [us-east-2]}

settings:
  cache.ttl: 10m                     # no entry expires during the run, so missed updates stay stale

faults:
  - id: virginia-dark
    at: 60s
    region-outage: us-east-1

operations:
  - {at: 90s, promote-cache: us-east-2}          # promotion is manual

expect:
  - cache-hit-ratio(us-east-2) > 60%
  - events(cache-promoted) == 1
  - time-to(cache-promoted) > 80s                # the operator acts after 30 s, and promotion takes a minute
  - cache-lost-updates > 0                       # less than a second of updates had not replicated to Ohio
  - cache-stale-reads > 1000                     # only cache reads are stale, not database reads
  - safety(linearizable-reads) == ok
  - rpo == 0s
  - violations == 0
