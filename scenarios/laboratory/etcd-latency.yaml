dsqlsim: 1
name: etcd-latency
question: How long does a commit take beside the leader and in the other region, and after the loss of a follower?
# etcd's members a, b and w are us-east-1, us-east-2 and the witness. A follower is lost during the warm-up.
duration: 40s
warmup: 10s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 1}
network: {us-east-1 - us-east-2: 30ms, us-east-1 - us-west-2: 70ms, us-east-2 - us-west-2: 60ms}
settings: {adjudicator.leader-placement: us-east-1}
workload:
  - {name: a, region: us-east-1, arrivals: 10/s, transactions: {inserts: 1}, autocommit: true, retry: none}
  - {name: b, region: us-east-2, arrivals: 10/s, transactions: {inserts: 1}, autocommit: true, retry: none}
