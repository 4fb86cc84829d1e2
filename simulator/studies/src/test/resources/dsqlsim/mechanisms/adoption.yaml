dsqlsim: 1
name: adoption
question: A zone with a leader is cut off and comes back; what becomes of the entries that only its replica holds?
duration: 8s
seed: 2
topology:
  architecture: dsql-single-region
  regions: [us-east-1]
  shards: 1
  partitions: 1
workload:
  - name: w1
    region: us-east-1
    arrivals: 100/s
    transactions:
      - {name: t2, reads: 0, writes: 1}
    keys: {space: 2}
    retry: none
faults:
  - {id: f1, at: 4350ms, for: 380ms, every: 600ms, count: 5, partition: {isolate: [us-east-1a]}}
settings:
  journal.adoption: entrywise
