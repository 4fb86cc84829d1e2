dsqlsim: 1
name: learner-reports-the-membership
question: A replica loses its disk, gets the log from a delayed message, and replies as a learner. Does its leader count it as a follower?
duration: 5s
seed: 2
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 1, partitions: 1}
workload: [{name: w1, region: us-east-2, keys: {space: 1}, retry: none, schedule: [{at: 3s, writes: [0]}]}]
faults:
  - {id: partition, at: 45ms, for: 2767ms, partition: {between: [us-east-1, us-east-2], direction: outbound}}
  - {id: disk, at: 3500ms, for: 10ms, disk: {role: journal, region: us-east-1, lose: true}}
settings: {membership.heartbeat: 50ms, membership.detect: 500ms, membership.vote-time: 50ms, membership.stable-time: 500ms}
