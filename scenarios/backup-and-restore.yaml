# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: backup-and-restore
question: The second region holds only backup copies. When is the service back after its region is lost?
duration: 50m

topology:
  architecture: aurora-multi-az
  regions: [us-east-1, us-east-2]    # the cluster runs in the first; the second holds the copies

workload:
  - name: web
    region: us-east-1
    arrivals: 1/s
    transactions: {reads: 1, writes: 1}
    timeout: 2s
    application: {standby: us-east-2, capacity: 0%, scale-up: 15m, switch: operator}

settings:
  backup.copy-to: us-east-2
  backup.every: 1h

faults:
  - {id: region-lost, at: 1m, region-outage: us-east-1}

operations:
  - {id: restore, at: 5m, restore: {to: us-east-2}}
  - {after: restore, take-out: us-east-1}    # the application is deployed once the database is there

objectives:
  region: {rto: 2h, rpo: 2h}

expect:
  - rto(us-east-1, write) > 20m
  - events(scaled-up) == 1
