# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: nightly-backup-loss
question: A single server is backed up nightly at 02:00 and loses its disk at 20:00. What are the RPO and the RTO?
duration: 72h
warmup: 1h

topology:
  architecture: self-managed
  regions: [us-east-1, us-east-2]      # backups are stored in the second region

workload:
  - name: orders
    region: us-east-1
    arrivals: 2/min
    transactions:
      - {name: order, weight: 8, reads: 1, writes: 2, statements: 3}
      - {name: lookup, weight: 2, reads: 4}
    keys: {space: 10000}
    retry: {attempts: 3, base: 1s, cap: 30s, jitter: full}
    timeout: 5s

settings:
  self-managed.backup-every: 24h
  self-managed.backup-phase: 2h        # if omitted, the backup time is random and --set repeat=100 gives a uniform RPO
  self-managed.backup-failure: 0%
  self-managed.standby: none           # with `async`, manual failover takes an hour and loses almost no data

faults:
  - id: disk-gone
    at: 44h
    disk: {role: database, lose: true}

objectives:
  infrastructure: {rto: 24h, rpo: 25h}

expect:
  - rpo > 17h                          # all work since 02:00
  - rpo < 18.2h
  - lost > 1000
  - rto(us-east-1, write) > 90m        # detect, decide, provision, copy 500 GB, verify, update DNS
  - rto(us-east-1, write) < 24h
  - time-to(failure-detected) > 1m
  - events(replica-replaced) == 1
  - safety(durability) == not-promised
