dsqlsim: 1
name: storage-down-then-other-region-gone
question: Storage of one region is down for a while, and the other region is lost as it comes back; does the snapshot of its own region help it?
duration: 640s
warmup: 1s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2}
workload:
  - name: w
    region: us-east-1
    arrivals: 50/s
    transactions: {reads: 1, writes: 1}
    keys: {space: 1000}
    timeout: 2s
    routing: {home: us-east-1, failover: [us-east-2]}
faults:
  - {id: storage, at: 20s, for: 480s, crash: {role: storage, region: us-east-2}}
  - {id: dark, at: 499s, region-outage: us-east-1}
settings: {storage.replace-after: never}
