dsqlsim: 1
name: field-planned-failover
question: For how long does a manual Aurora failover stop a client that opens a connection for each insert?
# Five manual failovers in Tokyo, measured by a script that connects for each insert.
repeat: 21
duration: 100s
topology: {architecture: aurora-multi-az, regions: [ap-northeast-1]}
workload:
  - name: app
    clients: {count: 1, think: 500ms}
    transactions: {inserts: 1}
    retry: none
    connections: {pool: 1, max-age: 0s}
faults:
  - {id: drill, at: 20s, failover: {to: ap-northeast-1, decision-time: 0s}}
