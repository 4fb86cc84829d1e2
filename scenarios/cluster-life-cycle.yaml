# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: cluster-life-cycle
question: From creation to deletion, when are two peered clusters available, which operations are rejected, and how long does an idle cluster take to resume?
duration: 15m
warmup: 1s

topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2

workload:
  - name: virginia
    region: us-east-1
    arrivals: 2/s
    transactions: &mix {reads: 1, writes: 1}
    timeout: 2s
    retry: {attempts: 3, base: 100ms, cap: 1s, jitter: full}
    connections: {pool: 10}
  - name: ohio                                   # one transaction per minute, so the cluster becomes idle
    region: us-east-2
    arrivals: 1/min
    transactions: *mix
    timeout: 20s
    retry: {attempts: 3, base: 100ms, cap: 1s, jitter: full}
    connections: {pool: 10}

settings:
  lifecycle.idle-after: 15s
  lifecycle.inactive-after: 40s
  lifecycle.wake-time: 8s
  adjudicator.promise-interval: 10ms             # a longer interval makes the simulation faster

operations:
  - {at: 2s, create: {region: us-east-1, deletion-protection: true}}
  - {at: 5s, create: us-east-2}
  - {at: 10s, peer: {region: us-east-1, with: us-east-2}}                          # rejected, because the cluster is still CREATING
  - {at: 60s, peer: {region: us-east-1, with: us-east-2, wait-for: PENDING_SETUP}} # the cluster cannot become ACTIVE before peering
  - {at: 5m, update: us-east-1}                  # the cluster stays available while UPDATING
  - {at: 11m, delete: us-east-1}                 # rejected by deletion protection
  - {at: 660s, unprotect: us-east-1}
  - {at: 661s, delete: us-east-1}                # PENDING_DELETE while its peer exists
  - {at: 12m, delete: us-east-2}                 # deletes both clusters

expect:
  - events(operation-refused) == 2
  - events(cluster-state) > 12
  - availability(virginia) > 55%                 # available from 90 s to 661 s of 900 s
  - availability(virginia) < 70%
  - latency.transaction.p99(virginia) < 5s
  - latency.transaction.max(ohio) > 8s           # a transaction waits for an inactive cluster to resume
  - violations == 0
