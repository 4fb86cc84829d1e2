dsqlsim: 1
name: asks-again
question: A candidate asks again for the epoch that a replica has just granted it; is anything wrong?
duration: 5s
seed: 6
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 2
  partitions: 1
workload:
  - name: w1
    region: us-east-2
    keys: {space: 2}
    retry: none
    schedule:
      - {at: 5s, writes: [1]}
faults:
  - {id: f3, at: 2400ms, for: 10ms, disk: {role: journal, region: us-east-1, lose: true}}
  - {id: f4, at: 2480ms, for: 1520ms, region-outage: us-east-2}
settings:
  adjudicator.leader-placement: us-east-2
  membership.heartbeat: 100ms
  membership.detect: 700ms

