dsqlsim: 1
duration: 1080s
topology: {architecture: self-managed}
settings: {engine.isolation: repeatable-read}
tables:
  account: {key: [0..49]}
workload:
  - name: pgbench
    arrivals: 20/s
    connections: {pool: 30}
    retry: none
    transactions:
      - name: pair
        let:
          a: random(0, 49)
          b: (a + random(1, 49)) % 50
        steps:
          - update: account(a)
          - update: account(b)
          - work: 300ms
