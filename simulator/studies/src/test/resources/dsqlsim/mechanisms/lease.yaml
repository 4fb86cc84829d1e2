dsqlsim: 1
name: lease
question: A zone is cut off with a leader in it; how long may that leader tell its zone that nothing older will come?
duration: 8s
seed: 1
topology:
  architecture: dsql-single-region
  regions: [us-east-1]
  shards: 2
  partitions: 1
workload:
  - name: w1
    region: us-east-1
    arrivals: 100/s
    transactions:
      - {name: t1, reads: 1, writes: 1}
    keys: {space: 20}
    retry: none
    timeout: 1s
faults:
  - {id: a, at: 1s, for: 700ms, every: 2s, count: 3, partition: {isolate: [us-east-1a]}}
  - {id: b, at: 2s, for: 700ms, every: 2s, count: 3, partition: {isolate: [us-east-1b]}}
settings:
  adjudicator.lease-on-promises: off
  adjudicator.lease: 80ms
  adjudicator.election-timeout: 100ms..500ms
