# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: clock-lie
question: The clocks of Ohio's query processors are 50 ms behind, outside their error bound. Which guarantees break?
duration: 60s
warmup: 10s

topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 4
  partitions: 4

workload:
  - name: virginia
    region: us-east-1
    arrivals: 100/s
    transactions: &mix
      - {name: order, weight: 8, reads: 2, writes: 2, statements: 3}
      - {name: lookup, weight: 2, reads: 4}
    keys: &rows {space: 2000}      # a small key space, so that each region soon reads the other's writes
    retry: &patience {attempts: 8, base: 50ms, cap: 4s, jitter: full}
    timeout: 2s
    connections: {pool: 200}
  - name: ohio
    region: us-east-2
    arrivals: 100/s
    transactions: *mix
    keys: *rows
    retry: *patience
    timeout: 2s
    connections: {pool: 200}

faults:
  - id: late-clocks
    at: 20s
    for: 20s
    clock: {role: query-processor, region: us-east-2, lie: -50ms}

expect:                      # linearizability may be violated; durability and isolation must hold
  - rpo == 0s
  - safety(durability) == ok
  - safety(snapshot-isolation) == ok
  - safety(clock-bound) == violated
  - safety(linearizable-reads) == violated
