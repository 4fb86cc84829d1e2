dsqlsim: 1
duration: 1080s
topology: {architecture: self-managed}
settings: {engine.isolation: repeatable-read}
tables:
  topic: {key: [1..40]}
  post: {}
  tag: {key: [1..200]}
workload:
  - name: pgbench
    clients: 10
    connections: {pool: 10}
    retry: none
    transactions:
      - name: post
        weight: 3
        steps:
          - work: 300ms
          - insert: post
            references: topic(random_zipfian(1, 40, 1.5))
          - update: tag(random_zipfian(1, 200, 1.1))
          - work: 300ms
      - name: rescore
        weight: 2
        let:
          t: random(1, 37)
        steps:
          - read: tag(1..10)
          - work: 200ms
          - update: topic(t..t + 3)
          - work: 200ms
