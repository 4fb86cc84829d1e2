# A leader goes down during a leadership transfer.
dsqlsim: 1
name: crash-in-a-transfer
duration: 12452ms
seed: 3702
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 2
  partitions: 1
workload:
  - name: w0
    region: us-east-1
    arrivals: 25/s
    transactions: {reads: 1, writes: 2}
    keys: {space: 200, table: t}
    timeout: 2s
  - name: w1
    region: us-east-2
    arrivals: 25/s
    transactions: {reads: 1, writes: 2}
    keys: {space: 200, table: t}
    timeout: 2s
faults:
  - {at: 500ms, for: 2000ms, partition: {isolate: [us-east-2]}}
  - {id: aim0, at: 4052194us, for: 300ms, crash: {role: adjudicator-leader}}
settings:
  adjudicator.promise-interval: 20ms
  membership.heartbeat: 100ms
  membership.detect: 1s
  membership.stable-time: 1s
