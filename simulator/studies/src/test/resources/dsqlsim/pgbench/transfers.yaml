dsqlsim: 1
duration: 1080s
topology: {architecture: self-managed}
settings: {engine.isolation: repeatable-read}
tables:
  branch: {key: [0..29]}
  account: {key: [0..59]}
workload:
  - name: pgbench
    arrivals: 14/s
    connections: {pool: 50}
    retry: {attempts: 2, delay: 0ms}
    transactions:
      - name: transfer
        let:
          a: random(0, 59)
          b: random(0, 59)
        steps:
          - lock: account(a)
          - work: 200ms
          - update: account(b)
          - update: account(a)
          - update: branch(a / 2)
          - work: 100ms
      - name: fee
        let:
          a: random(0, 59)
        steps:
          - update: branch(a / 2)
          - work: 250ms
          - update: account(a)
