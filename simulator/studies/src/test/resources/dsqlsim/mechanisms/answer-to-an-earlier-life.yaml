dsqlsim: 1
name: answer-to-an-earlier-life
question: An adjudicator restarts while the stream that it asked for is on its way; does it refuse what it should know?
duration: 12s
warmup: 1s
topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2
  shards: 4
  partitions: 2
workload:
  - name: east
    region: us-east-1
    arrivals: 6/s
    transactions:
      - {name: rw, reads: 1, writes: 1}
      - {name: tx, reads: 1, writes: 2, shards: 2}
      - {name: ro, reads: 2, writes: 0}
    keys: {space: 300}
    timeout: 5s
  - name: ohio
    region: us-east-2
    arrivals: 6/s
    transactions:
      - {name: rw, reads: 1, writes: 1}
      - {name: tx, reads: 1, writes: 2, shards: 2}
      - {name: ro, reads: 2, writes: 0}
    keys: {space: 300}
    timeout: 5s
faults:
  - id: drawn-f1
    at: 1854ms
    for: 857ms
    partition: {between: [[{role: journal, region: us-east-1}, {role: adjudicator, region: us-east-1}], [{role: journal, region: us-east-2}, {role: adjudicator, region: us-east-2}, {role: journal, region: us-west-2}]], direction: inbound}
    every: 2010ms
    count: 3
  - {id: drawn-f2, at: 2242ms, for: 6ms, crash: {role: adjudicator-leader}, every: 563ms, count: 3}
  - id: drawn-f3
    at: 2524ms
    for: 857ms
    partition: {between: [[{role: journal, region: us-east-2}, {role: adjudicator, region: us-east-2}], [{role: journal, region: us-east-1}, {role: adjudicator, region: us-east-1}, {role: journal, region: us-west-2}]], direction: inbound}
    every: 2010ms
    count: 3
  - id: drawn-f4
    at: 3194ms
    for: 857ms
    partition: {between: [[{role: journal, region: us-west-2}], [{role: journal, region: us-east-1}, {role: adjudicator, region: us-east-1}, {role: journal, region: us-east-2}, {role: adjudicator, region: us-east-2}]], direction: inbound}
    every: 2010ms
    count: 3
settings:
  adjudicator.promise-interval: 50ms
  adjudicator.keepalive-interval: 50ms
  membership.stable-time: 5s
seed: 606603
