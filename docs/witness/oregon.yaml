# A shop in Virginia and Ohio, with its witness in Oregon.
dsqlsim: 1
name: shop
topology: {regions: [us-east-1, us-east-2], witness: us-west-2}
settings: {network.clients: 1ms}
workload:
  - {name: virginia, region: us-east-1, arrivals: 10/s, transactions: {reads: 1, writes: 1},
     timeout: 2s, routing: {failover: [us-east-2]}, application: external}
  - {name: ohio, region: us-east-2, arrivals: 10/s, transactions: {reads: 1, writes: 1},
     timeout: 2s, routing: {failover: [us-east-1]}, application: external}
objectives:
  region: {rto: 30s, rpo: 0s, aborts: 5%, latency: 90ms}
