# The only reader behind the read-only endpoint of RDS Proxy is down for a while.
dsqlsim: 1
name: proxy-without-reader
duration: 30s
topology: {architecture: aurora-multi-az, regions: [us-east-1]}
settings: {aurora.driver: proxy}
workload:
  - {name: web, arrivals: 10/s, timeout: 1s, transactions: {reads: 1}, routing: {reads: reader}}
faults:
  - {at: 2s, for: 8s, crash: {role: reader}}
