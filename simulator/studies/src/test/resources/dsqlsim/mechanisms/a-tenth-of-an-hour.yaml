# Away for three seconds in thirty: buckets that grew with the run made that far more.
dsqlsim: 1
name: a-tenth-of-an-hour
duration: 1h
topology: {architecture: dsql-single-region}
workload:
  - {name: w, region: us-east-1, arrivals: 2/s, transactions: {reads: 1}, retry: none}
faults:
  - {at: 10s, for: 3s, every: 30s, count: 120, crash: {role: query-processor}}
settings: {adjudicator.promise-interval: 0ms, adjudicator.keepalive-interval: 250ms, adjudicator.election-timeout: 1s..2s, adjudicator.lease: 2s, adjudicator.lease-renewal: 250ms}
