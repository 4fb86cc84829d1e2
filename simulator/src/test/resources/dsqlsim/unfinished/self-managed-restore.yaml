dsqlsim: 1
duration: 60s
topology: {architecture: self-managed, regions: [us-east-1]}
settings: {self-managed.detect: 20s, self-managed.decide: 20s, self-managed.provision: 30s, self-managed.data-size: 1GB, self-managed.validate: 10s, self-managed.repoint: 5s, self-managed.backup-failure: 0%}
workload: [{arrivals: 5/s, transactions: {writes: 1}, timeout: 2s}]
faults: [{at: 10s, pause: {role: database}}]
objectives: {rpo: 0s}
