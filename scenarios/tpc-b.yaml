# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
# pgbench's tpcb-like script at scale 1. On Aurora DSQL with 100 clients, 99 % of its transactions abort
# (M. Bowes, https://marc-bowes.com/dsql-tpcb.html). For scale N, multiply the three key ranges and random ranges by N.
dsqlsim: 1
name: tpc-b
question: 100 pgbench clients all update the only branch row. How many transactions abort, and on which row?
duration: 2s
warmup: 1s

topology:
  architecture: dsql-single-region
  regions: [us-east-1]

tables:
  accounts: {key: [1..100000]}
  tellers: {key: [1..10]}
  branches: {key: [1..1]}
  history: {}

workload:
  - name: pgbench
    clients: 100
    retry: none
    transactions:
      - name: tpcb-like
        let:
          aid: random(1, 100000)
          tid: random(1, 10)
          bid: random(1, 1)
        steps:
          - update: accounts(aid)
          - read: accounts(aid)
          - update: tellers(tid)
          - update: branches(bid)
          - insert: history

expect:
  - abort-rate(pgbench/tpcb-like) >= 95%
  - aborts-on(history) == 0
  - violations == 0
