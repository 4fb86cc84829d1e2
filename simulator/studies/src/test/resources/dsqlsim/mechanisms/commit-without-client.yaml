dsqlsim: 1
name: commit-without-client
question: A connection breaks while its commit is on its way to storage; does the next transaction overwrite the row unseen?
duration: 1s
seed: 4
topology: {architecture: aurora-multi-az, regions: [us-east-1], shards: 1, partitions: 1}
workload:
  - name: w1
    region: us-east-1
    keys: {space: 1}
    retry: {attempts: 8, base: 39ms, cap: 1s, jitter: full, unknown: retry}
    schedule:
      - {at: 400ms, writes: [0]}
faults:
  - {id: f3, at: 40ms, for: 400ms, impair: {isolate: [us-east-1a], delay: 172ms}}
  - {id: f4, at: 440ms, for: 10ms, connection-failure: {target: us-east-1, share: 50%, mode: drop}}
settings: {engine.isolation: repeatable-read}
