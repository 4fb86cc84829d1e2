dsqlsim: 1
duration: 60s
topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 4}
workload:
  - name: orders
    region: us-east-1
    arrivals: 100/s
    transactions: {reads: 2, writes: 2}
    keys: {space: 1000}
    routing: {failover: [us-east-2]}
faults: [{at: 20s, region-outage: us-east-2}]
objectives: {region: {rto: 30s, rpo: 0s}}
