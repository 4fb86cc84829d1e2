dsqlsim: 1
name: connections-nobody-has
question: The way from the endpoint to its clients is cut for two and a half minutes; do the connections that never arrived count for ever?
duration: 400s
warmup: 1s
topology: {architecture: dsql-single-region, regions: [us-east-1]}
workload:
  - name: w
    region: us-east-1
    arrivals: 90/s
    transactions: {reads: 1, writes: 1}
    keys: {space: 1000}
    retry: none
    timeout: 5s
    connections: {pool: 100, connect-timeout: 500ms, wait: 5s}
faults:
  - {id: cut, at: 10s, for: 150s, partition: {isolate: [us-east-1], clients: true, direction: outbound}}
