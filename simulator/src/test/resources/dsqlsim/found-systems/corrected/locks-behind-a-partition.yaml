# The clients of 'cut' hold row locks when their zone is cut off. The server cannot learn that they have given up.
dsqlsim: 1
duration: 100s
topology: {architecture: aurora-multi-az, regions: [us-east-1]}
settings: {engine.keepalive: 50s}
workload:
  - {name: cut, zone: us-east-1b, arrivals: 20/s, transactions: {writes: 1, work: 200ms}, keys: {table: seats, space: 20}, timeout: 2s, application: {standby: none}}
  - {name: other, zone: us-east-1a, arrivals: 10/s, transactions: {writes: 1}, keys: {table: seats, space: 20}, timeout: 2s}
tables: {seats: {key: [1..20]}}
faults: [{at: 10s, partition: {isolate: [us-east-1b], clients: true}}]
