# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: backup-to-another-region
question: A single-region cluster copies an hourly backup to a second region. What are the downtime, data loss and cost when its region is lost?
duration: 16m
warmup: 10s

topology:
  architecture: dsql-single-region
  regions: [us-east-1, us-east-2]    # the cluster runs in the first; the second holds the copies

workload:
  - name: app
    region: us-east-2
    arrivals: 1/s
    transactions: {reads: 1, writes: 1}
    timeout: 2s

settings:
  backup.copy-to: us-east-2
  backup.every: 1h
  backup.retention: 24h
  backup.data-size: 20GB
  adjudicator.promise-interval: 50ms # fewer heartbeats make the long run cheap, and reads slower

faults:
  - id: region-lost
    at: 1m
    region-outage: us-east-1

operations:
  - at: 5m
    restore: {to: us-east-2}

objectives:
  region: {rto: 30m, rpo: 2h}

expect:
  - rto(us-east-2, write) > 10m      # 4 min to decide, about 3 min to restore, 5 min to repoint the clients
  - lost > 40                        # every commit since the newest copy
  - violations == 0
