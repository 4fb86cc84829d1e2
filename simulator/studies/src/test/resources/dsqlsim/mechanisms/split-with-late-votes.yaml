dsqlsim: 1
name: split-with-late-votes
question: Shards split while votes are slow and a new shard's stream stalls. Do the commits that span shards stay safe?
duration: 3s
seed: 6
topology: {regions: [us-east-1], shards: 2, partitions: 1}
workload:
  - {name: app, arrivals: 600/s, keys: {space: 5000}, transactions: {reads: 0, writes: 2}, timeout: 1s}
settings:
  adjudicator.promise-interval: 5ms
  adjudicator.vote-time: exponential(6ms)
  query-processor.commit-timeout: 8ms
operations:
  - {at: 200ms, split: {shard: 1}}
  - {at: 500ms, split: {shard: 1}}
  - {at: 700ms, split: {shard: 2}}
  - {at: 900ms, split: {shard: 3}}
faults:
  - {id: stream-stalls, at: 205ms, for: 150ms, pause: {role: crossbar, zone: us-east-1c}}
  - {id: votes-are-late, at: 450ms, for: 700ms, impair: {between: [[{role: adjudicator, shard: 0}], [{role: adjudicator, shard: 1}]], jitter: exponential(15ms), duplicate: 50%, datagrams: true}}
