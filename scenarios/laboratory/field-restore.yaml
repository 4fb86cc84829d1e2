dsqlsim: 1
name: field-restore
question: How long does it take to restore a backup of a very small DSQL cluster into a new single-region cluster?
# Restores of clusters of 212 kB and 102 MB.
repeat: 21
duration: 4m
topology: {architecture: dsql-single-region, regions: [us-east-1]}
settings: {backup.data-size: 212kB, backup.repoint: 0s, adjudicator.promise-interval: 50ms}
workload:
  - {name: app, arrivals: 1/s, transactions: {writes: 1}, keys: {table: ledger, space: 100}}
faults:
  - {id: mistake, at: 10s, drop-table: ledger}
  - {at: 10s, restore: {from: backup, decision-time: 0s}}
