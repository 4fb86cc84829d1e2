# The leader dies, and its region's journal loses its disk: no other region's standby may stand, and here none is beside a replica that
# can grant. They asked their own replica first, and only that.
dsqlsim: 1
name: learners-standby
duration: 6s
warmup: 1s
seed: 1
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 1
  partitions: 1
workload:
  - name: w1
    region: us-east-1
    arrivals: 20/s
    transactions:
      - {name: t1, reads: 0, writes: 1}
    keys: {space: 100}
faults:
  - {id: f1, at: 2s, for: 200ms, crash: {role: adjudicator-leader, region: us-east-2}}
  - {id: f2, at: 2100ms, for: 100ms, disk: {role: journal, region: us-east-2, lose: true}}
settings:
  adjudicator.takeover-timeout: never
  adjudicator.leader-placement: us-east-2
