dsqlsim: 1
duration: 40s
topology: {architecture: dsql-single-region, regions: [us-east-1]}
settings: {backup.restore-time: 1m, backup.repoint: 5s, backup.data-size: 1MB, adjudicator.promise-interval: 50ms, backup.point-in-time: on}
workload: [{arrivals: 5/s, transactions: {writes: 1}, timeout: 2s}]
faults: [{at: 10s, drop-table: {}}, {at: 20s, restore: {decision-time: 0s}}]
expect: [rpo <= 1h]
