# Give this file to 'assess --only zone --until advice'. The Assumed line gives the median failover time, although a far longer one made the row.
dsqlsim: 1
duration: 60s
topology: {architecture: aurora-multi-az, regions: [us-west-2]}
settings: {rds.deployment: instance}
workload: [{name: tills, arrivals: 10/s, transactions: {reads: 1, writes: 2}, client: hikaricp}]
objectives: {zone: {rto: 2m, rpo: 0s}}
