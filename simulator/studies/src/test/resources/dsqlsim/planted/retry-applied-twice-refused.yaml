dsqlsim: 1
name: retry-applied-twice-refused
duration: 500ms
seed: 10
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 1
  partitions: 1
workload:
  - name: w1
    region: us-east-1
    keys: {space: 1}
    retry: none
    schedule:
      - {at: 300ms, writes: [0]}
faults:
  - id: f1
    at: 100ms
    for: 500ms
    impair: {isolate: [{role: query-processor}], jitter: 'exponential(5ms)', duplicate: 20%, datagrams: true}
settings:
  faults.planted-bug: retry-applied-twice
