# The row locks of a lost zone cause a few separate outages.
dsqlsim: 1
duration: 70s
topology: {architecture: aurora-multi-az, regions: [eu-west-1]}
settings: {application.health-check: 10s}
tables: {stock: {key: [1..300]}, orders: {}}
workload:
  - name: web
    region: eu-west-1
    arrivals: 15/s
    timeout: 5s
    connections: {pool: 60}
    application: {}
    transactions:
      - name: buy
        steps:
          - lock: stock(random(1, 300))
          - work: 600ms
          - insert: orders
objectives: {rto: 100s}
faults: [{at: 10s, zone-outage: eu-west-1b}]
