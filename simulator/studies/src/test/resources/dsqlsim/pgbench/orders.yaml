dsqlsim: 1
duration: 1080s
topology: {architecture: self-managed}
settings: {engine.isolation: repeatable-read}
tables:
  warehouse: {key: [1..4]}
  district: {key: [1..4, 1..10]}
  stock: {key: [1..4, 1..5000]}
  orders: {}
  history: {}
workload:
  - name: pgbench
    arrivals: 20/s
    connections: {pool: 30}
    retry: none
    transactions:
      - name: new-order
        weight: 55
        let:
          w: random(1, 4)
        steps:
          - read: warehouse(w)
          - update: district(w, random(1, 10))
          - work: 200ms
          - update: stock(w, random(1, 5000))
          - insert: orders
            references: warehouse(w)
          - work: 200ms
      - name: payment
        weight: 45
        let:
          w: random(1, 4)
        steps:
          - update: warehouse(w)
          - work: 150ms
          - update: district(w, random(1, 10))
          - insert: history
          - work: 150ms
