# Two schema changes wait for an open transaction, and statements arrive while they hold their locks.
dsqlsim: 1
name: table-lock-queue
duration: 8s
topology: {architecture: aurora-multi-az, regions: [us-east-1]}
workload:
  - {name: report, schedule: [{at: 500ms, reads: [1], work: 1s}]}
  - {name: web, arrivals: 20/s, transactions: {reads: 1, writes: 1}}
faults:
  - {at: 1s, schema-change: {holds: 300ms}}
  - {at: 1001ms, schema-change: {holds: 300ms}}
