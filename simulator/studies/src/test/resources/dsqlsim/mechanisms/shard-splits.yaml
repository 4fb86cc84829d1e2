dsqlsim: 1
name: shard-splits
question: Shards split again and again under contention, while leaders crash and messages are late. Does every row keep one owner?
duration: 4s
topology: {regions: [us-east-1], shards: 1, partitions: 1}
workload:
  - name: app
    arrivals: 500/s
    keys: {space: 200}
    timeout: 1s
    transactions:
      - {name: one, reads: 0, writes: 1}
      - {name: two, reads: 0, writes: 2}
      - {name: slow, reads: 0, writes: 1, work: exponential(40ms)}
settings:
  adjudicator.promise-interval: 5ms
  adjudicator.vote-time: exponential(3ms)
  query-processor.commit-timeout: 10ms
operations:
  - {at: 300ms, split: {shard: 0}}
  - {at: 600ms, split: {shard: 1}}
  - {at: 800ms, split: {shard: 0}}
  - {at: 1000ms, split: {shard: 2}}
  - {at: 1200ms, split: {shard: 3}}
  - {at: 1400ms, split: {shard: 1}}
  - {at: 1700ms, split: {shard: 0}}
faults:
  - {id: parent-crashes, at: 290ms, for: 200ms, crash: {role: adjudicator-leader, shard: 0}}
  - {id: stream-is-late, at: 590ms, for: 150ms, pause: {role: crossbar, zone: us-east-1c}}
  - {id: messages-are-late, at: 780ms, for: 700ms, impair: {isolate: [{role: adjudicator}], jitter: exponential(2ms), duplicate: 20%, datagrams: true}}
  - {id: other-stream-is-late, at: 1690ms, for: 150ms, pause: {role: crossbar, zone: us-east-1b}}
