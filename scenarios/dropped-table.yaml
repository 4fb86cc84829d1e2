# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: dropped-table
question: A table is dropped by mistake. How long does a point-in-time restore take, and which commits does it lose?
duration: 50m
warmup: 30s

topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2

workload:
  - name: checkout
    arrivals: 1/s
    transactions: {reads: 1, writes: 1}
    keys: {table: orders, space: 100000}
  - name: payments                   # keeps committing to the old cluster until clients are repointed
    arrivals: 1/s
    transactions: {reads: 1, writes: 1}
    keys: {table: payments, space: 100000}

settings:
  backup.point-in-time: on           # off by default in DSQL
  backup.data-size: 100GB
  adjudicator.promise-interval: 50ms # fewer heartbeats make the long run cheap, and reads slower

faults:
  - id: orders-dropped
    at: 2m
    drop-table: orders
  - at: 4m                           # an operator notices the errors
    restore: {decision-time: 5m}     # to the point just before the mistake

objectives:
  application: {rto: 1h, rpo: 1h}

expect:
  - rto(us-east-1, write) > 15m
  - lost > 800                       # the payments that were made during the recovery
  - violations == 0
