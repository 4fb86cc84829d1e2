# Shard 1's leader reserves a row for the first transaction and stands still, with its vote on the way. Its successor, which knows nothing
# of that and starts below the lease, commits the second; then the vote arrives, and the first is committed as well.
dsqlsim: 1
name: floor-ignores-lease
duration: 1s
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 2
  partitions: 1
workload:
  - name: first
    region: us-east-1
    keys: {space: 2}
    retry: none
    schedule:
      - {at: 100ms, writes: [0, 1]}
  - name: second
    region: us-east-2
    keys: {space: 2}
    retry: none
    schedule:
      - {at: 150ms, writes: [1]}
faults:
  - {id: vote-is-late, at: 90ms, for: 50ms, impair: {between: [{role: adjudicator-leader, shard: 1}, {role: adjudicator-leader, shard: 0}], delay: 600ms}}
  - {id: voter-stands-still, at: 140ms, for: 860ms, pause: {role: adjudicator-leader, shard: 1}}
  - {id: nobody-asks-again, at: 140ms, for: 860ms, pause: {role: query-processor, region: us-east-1}}
settings:
  adjudicator.lease: 1s
  adjudicator.promise-timeout: unlimited
  faults.planted-bug: floor-ignores-lease
