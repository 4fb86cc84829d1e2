# The ledger as it runs today: Aurora and the application in one region.
dsqlsim: 1
name: ledger
topology: {architecture: aurora-multi-az, regions: [eu-west-1]}
settings:
  aurora.readers: 1
  engine.capacity: 4
  cost.aurora-instance-price: 0.573
  engine.keepalive: 40s
  application.health-check: 20s
  operator.decision-time: 2m
  backup.data-size: 500GB
  cost.row-size: 200B
tables:
  account: {key: [1..200000]}
  merchant: {key: [1..20]}
  entry: {}
workload:
  - name: transfers
    region: eu-west-1
    arrivals: 10/s
    client: hikaricp
    application: {standby: none}
    timeout: 5s
    connections: {pool: 40}
    transactions:
      - name: transfer
        let: {a: "random(1, 200000)", m: "random(1, 20)"}
        steps:
          - lock: account(a)
          - update: account(a)
          - update: merchant(m)
          - insert: entry
            times: 2
objectives:
  zone: {rto: 90s, rpo: 0s}
  region: {rto: 5m, rpo: 0s}
