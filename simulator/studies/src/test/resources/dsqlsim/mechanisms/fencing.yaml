dsqlsim: 1
name: fencing
question: A region hears nobody for 400 ms again and again, so that its leader is superseded and does not know; who stops it?
duration: 8s
seed: 4
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 2
  partitions: 1
workload:
  - name: w1
    region: us-east-2
    arrivals: 100/s
    transactions:
      - {name: t3, reads: 0, writes: 1}
    keys: {space: 2}
    retry: none
faults:
  - {id: deaf, at: 2s, for: 400ms, every: 560ms, count: 6, partition: {isolate: [us-east-2], direction: inbound}}
settings:
  adjudicator.fencing: off
  adjudicator.pre-vote: off # A standby of the deaf region must raise the epoch.
