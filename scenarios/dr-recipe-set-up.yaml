# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: dr-recipe-set-up
question: A recipe waits for new clusters to be ACTIVE before it peers them. When do they become available?
duration: 10m

topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2

workload:
  - name: first-users
    region: us-east-1
    arrivals: 2/s
    transactions: {reads: 1, writes: 1}
    timeout: 2s
    retry: {attempts: 3, base: 200ms, cap: 1s, jitter: full}
    connections: {pool: 10}

settings:
  adjudicator.promise-interval: 10ms   # a longer interval makes the simulation faster

operations:
  - {at: 5s, create: us-east-1}
  - {at: 6s, create: us-east-2}
  - {at: 10s, peer: {region: us-east-1, with: us-east-2, wait-for: ACTIVE}}           # as published, times out after five minutes
  - {at: 7m, peer: {region: us-east-1, with: us-east-2, wait-for: PENDING_SETUP}}     # corrected

expect:
  - events(operation-refused) == 1
  - availability > 20%                 # available from 450 s of 600 s
  - availability < 28%
  - violations == 0
