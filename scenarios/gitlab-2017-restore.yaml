# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
# Incident report: https://about.gitlab.com/blog/2017/02/10/postmortem-of-database-outage-of-january-31/
dsqlsim: 1
name: gitlab-2017-restore
question: Data is deleted by accident while the standby is broken (GitLab, January 2017). What RPO and RTO does a six-hour-old snapshot give?
duration: 48h
warmup: 1h

topology:
  architecture: self-managed
  regions: [us-east-1]

workload:
  - name: users
    region: us-east-1
    arrivals: 10/min
    transactions:
      - {name: comment, weight: 5, reads: 1, writes: 1}
      - {name: page, weight: 5, reads: 3}
    keys: {space: 10000}
    timeout: 5s
    retry: {attempts: 3, base: 1s, cap: 30s, jitter: full}

settings:
  self-managed.standby: none             # the standby lagged too far and was being rebuilt
  self-managed.backup-every: 24h
  self-managed.backup-phase: 17h20m      # a manual snapshot; the daily dumps had failed silently
  self-managed.backup-duration: 10m
  self-managed.backup-failure: 0%
  self-managed.detect: 1m                # the engineer noticed immediately
  self-managed.decide: 1h                # the search for a usable backup
  self-managed.provision: 0h             # restored to the existing machine
  self-managed.data-size: 300GB
  self-managed.restore-bandwidth: 5.5MB  # network disks of the staging environment
  self-managed.validate: 1h

faults:
  - id: removed
    at: 23h27m
    disk: {role: database, lose: true}

expect:
  - rpo > 6h                             # 17:20 to 23:27
  - rpo < 6.2h
  - lost > 1000
  - rto(us-east-1, write) > 17h          # until 18:14 of the next day
  - rto(us-east-1, write) < 20h
