// A short example scenario for users to edit.

const text = `dsqlsim: 1
name: own
question: Ohio is partitioned for ten seconds. Which clients cannot write, and for how long?
duration: 40s
warmup: 5s

topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 2
  partitions: 1

workload:
  - name: virginia
    region: us-east-1
    arrivals: 20/s
    transactions: [{name: order, reads: 1, writes: 2}]
    timeout: 2s
    connections: {pool: 50}
    routing: {home: us-east-1, failover: [us-east-2]}
  - name: ohio
    region: us-east-2
    arrivals: 20/s
    transactions: [{name: order, reads: 1, writes: 2}]
    timeout: 2s
    connections: {pool: 50}
    routing: {home: us-east-2, failover: [us-east-1]}

faults:
  - id: ohio-cut-off
    at: 15s
    for: 10s
    partition: {isolate: [us-east-2]}

objectives:
  region: {rto: 30s, rpo: 0s}
`;

export const own = {
  name: 'own', group: 'Your own scenario', question: /^question: (.*)$/m.exec(text)[1], path: 'own.yaml', text, file: text,
};
