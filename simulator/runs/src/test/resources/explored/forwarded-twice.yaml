dsqlsim: 1
name: forwarded-twice
duration: 8s
seed: 10
topology:
  architecture: aurora-global
  regions: [us-east-1, us-east-2]
  shards: 1
  partitions: 1
workload:
  - name: w1
    region: us-east-2
    transactions:
      - {name: t3, reads: 0, writes: 1, statements: 2}
    keys: {space: 1}
    retry: none
    clients: {count: 1, think: 'uniform(2040ms, 2100ms)'}
faults:
  - {id: f1, at: 1670ms, for: 400ms, impair: {between: [us-east-2, us-east-1], delay: 200ms}}
  - {id: f3, at: 6440ms, for: 20ms, impair: {between: [us-east-1, us-east-2], duplicate: 10%, datagrams: true}}
settings:
  aurora-global.write-forwarding: session
