dsqlsim: 1
duration: 60s
topology: {architecture: self-managed, regions: [us-east-1, us-east-2]}
settings: {self-managed.detect: 20s, self-managed.decide: 20s, self-managed.provision: 30s, self-managed.data-size: 1GB, self-managed.validate: 10s, self-managed.repoint: 5s, self-managed.backup-failure: 0%}
workload: [{region: us-east-2, arrivals: 5/s, transactions: {writes: 1}, timeout: 2s}]
faults: [{at: 10s, region-outage: us-east-1}]
objectives: {rpo: 48h}
expect: [rpo <= 48h]
