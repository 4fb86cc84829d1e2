dsqlsim: 1
name: f6-backup
question: What are the RPO and the RTO of a disk loss with a backup every six hours?
# Backup age is uniform with mean 3 h, or mean 150 s with log shipping every 300 s. Restoring 500 GB at 250 MB/s plus 900 s of provisioning takes 2900 s.
duration: 8h
repeat: 20000
preset: ideal
topology: {architecture: self-managed, regions: [us-east-1, us-east-2]}
settings:
  self-managed.backup-every: 6h
  self-managed.backup-phase: "uniform(0h, 6h)"
  self-managed.check-every: 60s
  self-managed.provision: 900s
  self-managed.restore-bandwidth: 250MB
workload:
  - name: writers
    region: us-east-1
    arrivals: 2/min
    transactions: {writes: 1, blind: true}
    keys: {space: 1000, distribution: uniform}
    retry: none
    timeout: 1s
faults:
  - {id: gone, at: 7h, disk: {role: database, lose: true}}
