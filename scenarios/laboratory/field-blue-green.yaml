dsqlsim: 1
name: field-blue-green
question: For how long does a blue/green switchover fail a client that opens a connection for each read?
# A blue/green switchover in Tokyo, measured by psql once a second.
repeat: 21
duration: 150s
topology: {architecture: aurora-multi-az, regions: [ap-northeast-1]}
settings: {aurora.dns-ttl: 60s}    # as the report's resolver showed
workload:
  - name: app
    clients: {count: 1, think: 1s}
    transactions: {reads: 1}
    autocommit: true
    retry: none
    timeout: 3s
    connections: {pool: 1, max-age: 0s, connect-timeout: 3s}
faults:
  - {id: switch, at: 20s, blue-green: {timeout: 5m}}
