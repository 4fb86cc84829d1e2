dsqlsim: 1
name: votes-of-a-former-owner
question: A shard votes on an old try after a split has moved its rows and the transaction has committed without it. Is that vote released?
duration: 3s
seed: 1
topology: {regions: [us-east-1], shards: 2, partitions: 1}
workload:
  - {name: app, arrivals: 100/s, keys: {space: 50000}, transactions: {reads: 0, writes: 2}, timeout: 1s}
settings:
  adjudicator.promise-interval: 5ms
  query-processor.commit-timeout: 8ms
operations:
  - {at: 200ms, split: {shard: 1}}
  - {at: 400ms, split: {shard: 1}}
faults:
  - {id: many-commits-meet-the-splits, at: 180ms, for: 320ms, load: {factor: x10}}
  # The former owner learns of commits late, so its stream does not hide a wrong go-ahead.
  - {id: stream-is-late, at: 180ms, for: 600ms, impair: {between: [[{role: crossbar}], [{role: adjudicator, shard: 1}]], delay: 60ms}}
  # Copies of an old try reach the former owner after the next try has committed.
  - {id: requests-are-late, at: 180ms, for: 600ms, impair: {between: [[{role: query-processor}], [{role: adjudicator, shard: 1}]], jitter: exponential(20ms), duplicate: 100%, datagrams: true}}
