dsqlsim: 1
name: etcd-aborts
question: How many increments of a few counters abort if all clients are beside the leader?
# Each workload is one measurement, with a table of its own. Its name gives the member, the keys and the attempts.
duration: 270s
warmup: 2s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 1}
network: {us-east-1 - us-east-2: 30ms, us-east-1 - us-west-2: 70ms, us-east-2 - us-west-2: 60ms}
settings: {adjudicator.leader-placement: us-east-1}
workload:
  - {name: a-2-1, region: us-east-1, arrivals: 30/s, transactions: {writes: 1, work: 20ms}, keys: {table: t2_1, space: 2}, retry: none}
  - {name: a-8-1, region: us-east-1, arrivals: 30/s, transactions: {writes: 1, work: 20ms}, keys: {table: t8_1, space: 8}, retry: none}
  - {name: a-32-1, region: us-east-1, arrivals: 30/s, transactions: {writes: 1, work: 20ms}, keys: {table: t32_1, space: 32}, retry: none}
  - {name: a-2-4, region: us-east-1, arrivals: 30/s, transactions: {writes: 1, work: 20ms}, keys: {table: t2_4, space: 2}, retry: {attempts: 4, delay: 100ms..300ms}}
  - {name: a-8-4, region: us-east-1, arrivals: 30/s, transactions: {writes: 1, work: 20ms}, keys: {table: t8_4, space: 8}, retry: {attempts: 4, delay: 100ms..300ms}}
  - {name: a-32-4, region: us-east-1, arrivals: 30/s, transactions: {writes: 1, work: 20ms}, keys: {table: t32_4, space: 32}, retry: {attempts: 4, delay: 100ms..300ms}}
