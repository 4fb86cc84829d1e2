dsqlsim: 1
name: f7-forwarding
question: What is the latency of a multi-statement transaction when a secondary region forwards its writes?
# Each statement and the COMMIT take a 62 ms round trip. A statement takes 3 ms and the commit 5 ms: 65 n + 67.
stop: {attempts: 100}
warmup: 1s
preset: ideal
topology: {architecture: aurora-global, regions: [us-east-1, us-west-2]}
network: {us-east-1 - us-west-2: 31ms}
settings:
  aurora-global.write-forwarding: session
  engine.statement-time: 3ms
  aurora.persist: 5ms
workload:
  - name: writers
    region: us-west-2
    clients: {count: 1, think: 1s}
    transactions: {writes: 5, statements: 5, blind: true}
    keys: {space: 100000, distribution: uniform}
    retry: none
expect:
  - latency.transaction.mean >= 391.99ms
  - latency.transaction.mean <= 392.01ms
