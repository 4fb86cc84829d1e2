# A voter's region is evicted before the winner starts to lead (Election.recount).
dsqlsim: 1
name: voters-evicted
duration: 16s
seed: 773
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 1, partitions: 1}
workload:
  - {name: w0, region: us-east-1, arrivals: 20/s, transactions: {reads: 1, writes: 2}, keys: {space: 200, table: t}, timeout: 2s}
  - {name: w1, region: us-east-2, arrivals: 20/s, transactions: {reads: 1, writes: 2}, keys: {space: 200, table: t}, timeout: 2s}
faults:
  - {at: 1000ms, for: 4000ms, crash: {role: adjudicator-leader}}
  - {at: 1485ms, for: 1910ms, region-outage: us-east-2}
settings:
  adjudicator.promise-interval: 20ms
  membership.heartbeat: 100ms
  membership.detect: 1s
  membership.stable-time: 1s
  adjudicator.election-time: 1800ms
  adjudicator.leader-placement: us-east-1
