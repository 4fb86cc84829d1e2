dsqlsim: 1
duration: 90s
seed: 2741000073
topology: {architecture: self-managed, regions: [eu-west-1]}
workload: [{arrivals: 8/s, connections: {pool: 300, fill: full}, transactions: {reads: 1, writes: 1, work: 8s}}]
objectives: {application: {rto: 2s}, infrastructure: {rto: 2s}, zone: {rto: 2s}, region: {rto: 2s}}
faults: [{at: 30s, for: 9s, pause: {role: database}}]
