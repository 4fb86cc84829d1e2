# A disk is lost while it takes a log over: it said later that it had done so.
dsqlsim: 1
name: lost-while-it-adopts
duration: 60s
topology: {architecture: dsql-multi-region, shards: 1, partitions: 1}
workload:
  - {name: va, region: us-east-1, arrivals: 20/s, transactions: {reads: 0, writes: 1, blind: true}, keys: {space: 100000}, timeout: 60s, retry: none}
faults:
  - {at: 2s, for: 30s, crash: {role: journal, region: us-west-2}}
  - {at: 31s, crash: {role: journal, region: us-east-2}}
  - {at: 33s, for: 1s, disk: {role: journal, region: us-west-2, lose: true}}
