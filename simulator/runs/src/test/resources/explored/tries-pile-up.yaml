# A leader is slow for a second; each request that it works on is for a try that was abandoned long ago, and those that are sent meanwhile
# keep it busy for ever. A later try takes the turn of the one before.
dsqlsim: 1
name: tries-pile-up
duration: 14s
warmup: 1s
seed: 1
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 2
  partitions: 1
workload:
  - name: w1
    region: us-east-1
    arrivals: 50/s
    transactions:
      - {name: t1, reads: 1, writes: 3, statements: 2, shards: 2}
    keys: {space: 25}
    retry: {attempts: 5, base: 6ms, cap: 1s, jitter: equal}
    timeout: 3671ms
    connections: {pool: 80}
faults:
  - {id: f1, at: 2s, for: 1s, slow: {role: adjudicator-leader, shard: 1, factor: x47}}
settings:
  adjudicator.leader-placement: us-east-1
  adjudicator.promise-timeout: 60ms
  adjudicator.check-time: 'exponential(1ms)'
