dsqlsim: 1
name: eviction
question: A region is cut off for good; does the other one serve again?
duration: 12s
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
    arrivals: 20/s
    transactions:
      - {name: t1, reads: 1, writes: 1}
    keys: {space: 100}
    retry: none
    timeout: 1s
faults:
  - {id: gone, at: 2s, partition: {isolate: [us-east-2]}}
settings:
  membership.eviction: off
  adjudicator.takeover-timeout: never
