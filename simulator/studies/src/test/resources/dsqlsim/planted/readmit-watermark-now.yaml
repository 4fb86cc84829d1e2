dsqlsim: 1
name: readmit-watermark-now
duration: 8s
seed: 101
topology:
  architecture: dsql-single-region
  regions: [us-east-1]
  shards: 2
  partitions: 1
workload:
  - name: w1
    region: us-east-1
    keys: {space: 4}
    retry: none
    schedule:
      - {at: 6063.380923ms, number: 380, writes: [1]}
      - {at: 6100ms, number: 379, writes: [3]}
      - {at: 7s, number: 418, writes: [1]}
faults:
  - {id: f1, at: 100ms, for: 7000ms, impair: {isolate: [{role: query-processor}], jitter: 'exponential(38ms)'}}
  - {id: f2, at: 1230ms, disk: {role: storage, zone: us-east-1b, lose: true}}
settings:
  adjudicator.promise-interval: 20ms
  faults.planted-bug: readmit-watermark-now
