# The model parameters and their sources. `dsqlsim assumptions` prints them, and a scenario overrides them
# (`settings: {adjudicator.lease: 100ms}`). Each field is one scalar. Omit a field that does not apply.
#
#   note            description of the parameter
#   duration, distribution, number, choice, ...
#                   the default value; the field name is its type. The default of a choice is its first word
#   or              keywords that are allowed in place of a value
#   multi-region    the default with several regions, if it differs
#   ideal           the default with `preset: ideal`, if it differs
#   plausible       the range that should contain the true value; the model works at both ends
#   idle-up-to      the end of that range for an idle database, if reports of idle drills support a lower one
#   unit            the unit of a number, for results
#
# The enum RecoveryPhase lists the parameters behind each phase of a recovery. RTO ranges vary those.
# conditions.yaml states what a parameter needs to take effect.
#
# One of these fields gives the confidence and the source. A parameter without any of them is an unpublished assumption.
#
#   documented      stated in product documentation
#   engineer        stated by an engineer who builds the system
#   measured        measured by a third party on the live service
#   calibrated      unpublished, and fitted to these figures of the DSQL paper (Virginia / Ohio / single region)
#   inferred        derived from other information
#
# <paper> refers to the entry of that name under `sources`.

sources:
  paper: "Aurora DSQL: Scalable, Multi-Region OLTP (arXiv 2607.13276)"
  talk: AWS re:Invent 2025, DAT442
  quotas: Aurora DSQL user guide, quotas
  availability: Aurora DSQL user guide, region availability (October 2026)
  clock-bound: github.com/aws/clock-bound
  time-sync: AWS Compute blog, microsecond-accurate clocks on EC2
  tpc-b: M. Bowes, DSQL and TPC-B (marc-bowes.com)
  seoul: measurements of an independent user in ap-northeast-2 (github.com/roboco-io/dsql-experiments)
  vogels: W. Vogels, Just make it scale (allthingsdistributed.com, 2025)
  memorydb: Amazon MemoryDB (SIGMOD 2024), which uses the same journal
  cap: M. Brooker, DSQL and the CAP theorem (brooker.co.za, 2024-12-06)
  consistency: M. Brooker, Consistency (brooker.co.za, 2025-11-18)
  zones: FlashGrid and xkyle.com, pings between zones
  route53: Route 53 developer guide
  dsql-prices: Aurora DSQL pricing, us-east-1, November 2026
  dsql-billing: Aurora DSQL user guide, how billing works (2026; figures read in quotation)
  aurora-prices: Aurora pricing, us-east-1, June 2026
  ec2-prices: EC2 on-demand pricing, us-east-1, 2026
  migration: github.com/awslabs/dsql-migration-toolkit, manual (2026)
  aurora-guide: Amazon Aurora user guide
  rds-guide: Amazon RDS user guide
  rds-drills: one user's drills of small, idle RDS databases (github.com/ishiharatma/aws-cdk-reference-architectures, October 2026)
  jdbc-wrapper: github.com/aws/aws-advanced-jdbc-wrapper
  postgresql: PostgreSQL documentation
  patroni: Patroni 3.0, default configuration
  haproxy: the sample HAProxy configuration of Patroni 3.0
  patroni-drills: drills of a small database on Patroni 3.0.2 and PostgreSQL 15
  custom: common practice; the talk (DAT442) mentions many hours
  global-tables: Amazon DynamoDB developer guide, global tables (MREC)
  about-time: M. Brooker, About time (brooker.co.za)
  usual: assumed; typical for databases of this kind
  recipe: a published disaster-recovery recipe for DSQL
  eventbridge: EventBridge user guide
  cloudwatch: CloudWatch user guide
  elasticache: ElastiCache user guide
  no-times: Aurora DSQL user guide, cluster status; no times are published
  sdk-waiter: the AWS sample's SDK waiter
  aurora-lab: AWS's lab on Aurora MySQL failovers (github.com/aws-samples/amazon-aurora-labs-for-mysql)
  game-day: one user's Global Database drills (github.com/bdahiya2007/secure-containerized-microservices-app-aws, November 2026)
  dsql-drills: one user's DSQL drills (github.com/ashutosh887/stub, November 2026)
  blue-green-series: one user's blue/green switchovers (shinyaz.com, March and April 2026)
  incidents: "counted in December 2026 from AWS's status page and post-event summaries of 2021 to 2026, as reported"


# One-way network delays

network.local:
  note: One-way delay between nodes in the same zone.
  distribution: lognormal(p50 0.1ms, p99 0.3ms)
  ideal: 0ms
  plausible: 0.05ms to 0.5ms
  inferred: half of the 0.5 ms round trip to storage in <tpc-b>, minus service time

network.zone:
  note: One-way delay between zones of a region. Measured round trips range from 0.25 to 3.4 ms.
  distribution: lognormal(p50 0.35ms, p99 1ms)
  ideal: 0ms
  plausible: 0.15ms to 1.5ms
  measured: <zones>

network.clients:
  note: Half the time that a client measures for a trivial query (SELECT 1 in autocommit). That time includes the model's own hops and processing, so only the remainder delays the client's messages. A value below network.zone also means that clients are in their server's zone.
  duration: 0ms
  plausible: 0ms to 5ms
  inferred: assumes clients next to the query processor; <tpc-b> reports 2 ms for a trivial query, which is 1ms here

network.client-delay:
  note: Extra one-way network delay between clients and the database. It is added in full, and equally for every architecture.
  duration: 0ms
  plausible: 0ms to 5ms

network.connect-round-trips:
  note: Round trips that open a connection. SCRAM and TLS 1.2 each add one. Within a region, the connect times already include them.
  number: 5
  ideal: 1
  plausible: 4 to 7
  inferred: "PostgreSQL's protocol: TCP, the request for TLS, TLS 1.3, start-up and password"

network.nearby-clients:
  note: One-way delay of clients that the connect times already include. Only a longer delay counts in each round trip of a new connection.
  duration: 2ms
  plausible: 0ms to 5ms
  inferred: round trips between zones reach 3.4 ms in <zones>

network.region:
  note: One-way delay between regions. With 'table', it is lognormal and fitted to half of the pair's median and p99 round trip.
  distribution: table
  or: table
  ideal: 0ms
  plausible: 0.5ms to 120ms
  measured: <paper>, section 2.5, for pairs that include Virginia; cloudping.co for the others

network.region-spread:
  note: Sigma of the lognormal delay for region pairs without a published p99.
  number: 0.05
  ideal: 0
  plausible: 0.006 to 0.1
  inferred: between the paper's values of 0.006 (Virginia-Oregon) and 0.097 (Virginia-Ohio)

network.detour:
  note: Estimates unpublished round trips between regions. Multiplies the round trip of light in fibre along the great circle; network.detour-base is then added.
  factor: x1.5
  plausible: x1.1 to x2.3
  inferred: fitted to the 35 pairs with a published round trip; the error is 17% (one sigma)

network.detour-base:
  note: Part of an estimated round trip that does not depend on distance.
  duration: 6ms
  plausible: 0ms to 10ms
  inferred: fitted together with network.detour

network.tail:
  note: Rare extra delay of a message between regions, caused by retransmissions and route changes.
  distribution: mix(99.9999% 0ms, 0.0001% uniform(50ms, 500ms))
  or: none
  ideal: none
  plausible: none to mix(99.99% 0ms, 0.01% uniform(50ms, 500ms))

network.connection-timeout:
  note: Time until a partition or a dead host breaks a connection. The default assumes a socket timeout or keep-alive; without one, Linux waits 924.6 s.
  duration: 15s
  plausible: 1s to 925s

network.heartbeats:
  note: Whether heartbeats, closed timestamps and lease renewals share an ordered connection with commits (shared) or use their own (apart).
  choice: shared, apart
  ideal: apart


# Node clocks, in the terms of ClockBound

clock.offset:
  note: Initial offset of every clock from true time.
  offset: 0ms
  plausible: -0.04ms to 0.04ms

clock.bound:
  note: Clock error bound right after a synchronisation. Typical values are 40 us with a PTP hardware clock and 0.5 to 2 ms with NTP.
  duration: 40us
  ideal: 0ms
  plausible: 7us to 2ms
  measured: <time-sync>

clock.drift:
  note: Actual drift of an uncorrected clock.
  ppm: 1ppm
  ideal: 0ppm
  plausible: 0ppm to 10ppm
  documented: <clock-bound>, chrony's default

clock.drift-bound:
  note: Growth rate of the clock error bound between synchronisations.
  ppm: 50ppm
  ideal: 0ppm
  plausible: 10ppm to 100ppm
  documented: <clock-bound>

clock.sync-interval:
  note: Interval at which chrony synchronises the clock. ClockBound reads chrony's state more often.
  duration: 1s
  or: never
  ideal: never
  plausible: 1s to 16s
  inferred: "chrony's polling interval depends on its configuration, and DSQL's is unpublished. <clock-bound> 2.0.3 reads chrony every 100 ms"

clock.free-running-after:
  note: Time without synchronisation after which the clock status is free-running. The error bound still holds.
  duration: 5s
  or: never
  ideal: never
  plausible: 1s to 60s
  documented: <clock-bound>, test vectors

clock.void-after:
  note: Time without synchronisation after which the clock status is unknown and the error bound is unusable.
  duration: 1000s
  or: never
  ideal: never
  plausible: 5s to 1000s
  documented: "<clock-bound> 2.0, for a lost time source. If chronyd itself stops answering, the bound is unusable after 5 s"

clock.disruption:
  note: Error of a disrupted clock, in either direction. Nodes must not rely on a disrupted clock.
  duration: 100ms
  ideal: 0ms
  plausible: 0ms to 10s
  inferred: unpublished; assumes that a machine pauses briefly during live migration


# Session router, query processors and documented limits

router.path-delay:
  note: One-way delay of DSQL's own path between a client and its query processor. A network.clients above zero includes it.
  duration: 0ms
  plausible: 0ms to 1ms
  inferred: "0.29ms gives the 2 ms that <tpc-b> reports for a trivial query, but fits other measurements worse"

router.connect-time:
  note: Time to open a connection.
  distribution: lognormal(p50 15.5ms, p99 120ms)
  ideal: 0ms
  plausible: 5ms to lognormal(p50 50ms, p99 500ms)
  measured: <seoul>

router.connect-rate:
  note: Sustained rate of new connections. It refills the burst allowance. AWS does not raise this quota.
  rate: 100/s
  or: unlimited
  ideal: unlimited
  plausible: 10/s to 100/s
  documented: <quotas>

router.connect-burst:
  note: Number of new connections allowed in a burst.
  number: 1000
  or: unlimited
  ideal: unlimited
  plausible: 100 to 10000
  documented: <quotas>

router.connect-recovery:
  note: Time for which an endpoint refuses every new connection after a storm that used up the burst allowance. With 0s the allowance refills as documented, and a limit that needs new connections can be UNKNOWN.
  duration: 0s
  plausible: 0s to 9m
  measured: "about 30 s in github.com/tokeira/tokeira (December 2026); a load test of Lambda (October 2026) saw refusals after 138 s, and none after 9 minutes"

router.max-connections:
  note: Maximum number of open connections.
  number: 10000
  or: unlimited
  ideal: unlimited
  plausible: 100 to 10000
  documented: <quotas>

router.connection-max-age:
  note: Maximum lifetime of a connection. A running transaction may still finish.
  duration: 60m
  or: never
  ideal: never
  plausible: 1m to 60m
  documented: <quotas>

query-processor.binding:
  note: Whether a query processor is assigned per connection (as the talk states) or per transaction (as the paper states).
  choice: connection, transaction
  engineer: <talk>

query-processor.hosts:
  note: Query processor hosts per zone. A host crash breaks that host's share of the connections.
  number: 4
  plausible: 1 to 32

query-processor.statement-time:
  note: Processing time per statement in the query processor.
  distribution: 0.4ms
  ideal: 0ms
  plausible: 0.1ms to 1ms
  calibrated: SELECT p99 of 2.1 / 1.8 / 1.4 ms, read-only COMMIT p99 of 1.4 / 1.1 / 1.1 ms

query-processor.write-time:
  note: Additional processing time for a statement that writes. Corresponds to the published UPDATE latency minus the SELECT latency.
  distribution: 0.8ms
  ideal: 0ms
  plausible: 0ms to 2ms
  calibrated: UPDATE p99 of 3.4 / 2.9 / 2.3 ms

query-processor.row-time:
  note: Processing time for each row that a statement writes beyond bulk.threshold.
  duration: 10us
  ideal: 0ms
  plausible: 2us to 100us
  inferred: in <tpc-b> one connection loads batches of 1,000 rows in 34 ms each, or 27 us a row above a small transaction; query-processor.commit-row-time is subtracted

query-processor.commit-row-time:
  note: Commit time for each row that a transaction writes beyond bulk.threshold.
  duration: 17us
  ideal: 0ms
  plausible: 5us to 50us
  inferred: <migration> reports a median commit latency of 50 ms for batches of up to 3,000 rows

query-processor.capacity:
  note: Concurrent statements per zone. The real service adds query processors on demand.
  number: unlimited
  or: unlimited
  plausible: 16 to 1024
  engineer: <talk>

query-processor.read-timeout:
  note: Time after which a read is also sent to another storage replica.
  duration: 10ms
  or: never
  ideal: never
  plausible: 2ms to 100ms

query-processor.resend-share:
  note: Reads that a host may resend after a timeout, as a share of its first reads. A read without budget waits until it is resent once per second.
  share: 5%
  plausible: 1% to 20%

query-processor.resend-reserve:
  note: Resent reads that a host can save up. The reserve also refills by itself within 5 s. With 'unlimited', resends have no budget.
  number: 100
  or: unlimited
  plausible: 20 to 200

query-processor.read-give-up:
  note: Time after which an unanswered read fails as unavailable.
  duration: 5s
  or: never
  ideal: never
  plausible: 1s to 30s

query-processor.commit-timeout:
  note: Time after which an unanswered commit is resent with the same id.
  duration: 100ms
  multi-region: 300ms
  ideal: 100ms
  plausible: 20ms to 1s

query-processor.commit-retry-for:
  note: Time for which a commit is retried before its outcome is reported as unknown (XX000). With 'never', retries do not stop.
  duration: 10s
  or: never
  ideal: never
  plausible: 1s to 60s
  inferred: unpublished; chosen to outlast a region eviction

query-processor.busy-wait:
  note: Delay before resending a commit that was blocked by another transaction's reservation.
  duration: 1ms
  plausible: 0.1ms to 10ms

limits.rows:
  note: Maximum number of rows that one transaction may change.
  number: 3000
  or: unlimited
  ideal: unlimited
  plausible: 100 to 10000
  documented: <quotas>

limits.bytes:
  note: Maximum amount of data that one transaction may change.
  size: 10MiB
  or: unlimited
  ideal: unlimited
  plausible: 1MiB to 100MiB
  documented: <quotas>

limits.row-size:
  note: Size of a changed row including its index entries, counted against limits.bytes.
  size: 1KiB
  plausible: 100B to 64KiB

limits.transaction-age:
  note: Maximum duration of a transaction.
  duration: 300s
  or: unlimited
  ideal: unlimited
  plausible: 30s to 1800s
  documented: <quotas>

catalog.job-time:
  note: Duration of the job of an asynchronous DDL statement in dsqlsim serve and application tests, whatever the table's size.
  duration: 500ms
  plausible: 100ms to 60s
  inferred: shorter than the 7 s of the example in the Aurora DSQL user guide (asynchronous indexes), so that tests stay fast

bulk.keys:
  note: Where a bulk load writes if topology.partitions is auto. With one-range, as with ascending keys, one partition takes all rows of a table and splits do not help. With spread, as with random keys, all partitions share them.
  choice: one-range, spread
  inferred: "<migration> reports a constant rate for a load into one key range"

bulk.threshold:
  note: Rows whose cost is included in the fixed times of a statement or commit. Further written rows take time each, and further reads lengthen the read timeout. With 'unlimited', size has no effect on time.
  number: 32
  or: unlimited
  ideal: unlimited
  plausible: 1 to 100
  inferred: query-processor.write-time equals the statement and commit time of about 30 rows


# Adjudicators: conflict checks, closed timestamps, leases and elections

adjudicator.check-time:
  note: Time per conflict check. The default allows about 30,000 decisions per second per leader.
  distribution: 33us
  ideal: 0ms
  plausible: 10us to 500us
  engineer: <vogels>

adjudicator.vote-time:
  note: Additional time for each vote in a multi-shard transaction.
  distribution: 0ms
  plausible: 0ms to 1ms

adjudicator.capacity:
  note: Concurrent conflict checks per leader.
  number: 1
  or: unlimited
  ideal: unlimited
  plausible: 1 to 16

adjudicator.conflict-window:
  note: Age of the oldest start timestamp that an adjudicator accepts. Older transactions are rejected.
  duration: 5m
  plausible: 10s to 10m
  inferred: equal to the maximum transaction age in <quotas>

adjudicator.coordinator:
  note: Shard that coordinates a multi-shard commit. 'first' is the lowest-numbered shard written.
  choice: first
  inferred: the paper allows any shard

adjudicator.lead:
  note: Amount by which commit timestamps and closed timestamps run ahead of the clock. 'auto' is the measured append-to-quorum time plus adjudicator.lead-margin, plus the clock error beyond adjudicator.covered-bound.
  duration: auto
  or: auto
  ideal: 0ms
  plausible: 0ms to 20ms
  calibrated: SELECT p99 of 2.1 / 1.8 ms across regions (determines the mechanism, not a value)

adjudicator.lead-margin:
  note: Safety margin added to the automatic value of adjudicator.lead.
  duration: 1.5ms
  multi-region: 2ms
  ideal: 0ms
  plausible: 0ms to 10ms
  calibrated: COMMIT p99 of 29.2 / 30.1 / 7.4 ms

adjudicator.covered-bound:
  note: Clock error bound that adjudicator.lead-margin already covers. The automatic lead grows by the excess of the leader's clock and of the widest clock among its recent commits.
  duration: 90us
  ideal: 0ms
  plausible: 0ms to 90us
  inferred: the rule is unpublished; the margin was calibrated with the default clocks, whose bound reaches 90 us

adjudicator.promise-interval:
  note: Interval at which an idle leader advances its closed timestamp. With 0ms it advances continuously.
  duration: 1ms
  multi-region: 2ms
  ideal: 0ms
  plausible: 0.2ms to 50ms
  inferred: unpublished; <consistency> confirms that there is a heartbeat

adjudicator.promise-relay:
  note: A journal replica forwards every closed timestamp within its own zone or region, and every Nth one to the others.
  number: 4
  ideal: 1
  plausible: 1 to 16

adjudicator.promise-timeout:
  note: Time for which a vote reserves its rows. 'auto' is 20 ms plus two round trips to the farthest leader involved, and never extends past the lease.
  duration: auto
  or: auto, unlimited
  ideal: unlimited
  plausible: 5ms to 2s

adjudicator.lease:
  note: Length of the lease that a quorum of journal replicas grants a leader. The leader closes no timestamp beyond it, and a successor acknowledges no commit until it expires. If the default is too short for the distance between the regions, it and the other timeouts are lengthened.
  duration: 60ms
  multi-region: 500ms
  ideal: 10s
  plausible: 20ms to 10s
  inferred: unpublished; leases are mentioned in AWS Database Blog, What you don't need to know, part 4

adjudicator.lease-renewal:
  note: Interval between lease renewals.
  duration: 5ms
  multi-region: 50ms
  ideal: 1s
  plausible: 1ms to 1s

adjudicator.lease-on-promises:
  note: With 'off', leaders close timestamps without a lease. Used to test the safety checks.
  choice: on, off

adjudicator.leader-placement:
  note: Location of the leaders. 'spread' distributes the shards over the full regions, unless journal.peer-confirmation applies; a region name puts all leaders there.
  region: spread
  or: spread
  inferred: both regions show the same commit latency in the paper's figure 6

adjudicator.keepalive-interval:
  note: Interval between a leader's keepalives. Unless set explicitly, it is at most a quarter of the shortest adjudicator.election-timeout.
  duration: 5ms
  multi-region: 50ms
  ideal: 5ms
  plausible: 1ms to 500ms

adjudicator.fencing:
  note: With 'off', journal replicas accept appends from superseded leaders. Used to test the safety checks.
  choice: on, off
  engineer: M. Bowes, DSQL adjudicator (marc-bowes.com)

adjudicator.election-timeout:
  note: Time without a keepalive after which a standby starts an election. Sampled again for each wait. With a fixed value, a retry comes up to a quarter earlier.
  range: 30ms..60ms
  multi-region: 200ms..400ms
  plausible: 30ms..60ms to 1s..2s
  inferred: unpublished; <talk> states that an election takes milliseconds

adjudicator.pre-vote:
  note: With 'on', a candidate raises no epoch until a quorum would grant it. With 'off', a candidate that cannot win still fences the leader.
  choice: on, off
  inferred: unpublished; etcd's Raft asks first (PreVote)

adjudicator.election-time:
  note: Time that an elected leader needs before it serves requests.
  distribution: 3ms
  ideal: 0ms
  plausible: 1ms to 500ms

adjudicator.election-trigger:
  note: "Event that starts an election: missing keepalives (silence), or lease expiry detected by polling (lease)."
  choice: silence, lease
  inferred: "'lease' follows <memorydb>"

adjudicator.poll-interval:
  note: Interval at which a standby polls the lease. With 0ms it detects expiry immediately.
  duration: 10ms
  ideal: 0ms
  plausible: 1ms to 5s
  inferred: <memorydb>

adjudicator.takeover-timeout:
  note: Time without a keepalive after which standbys in another full region start an election without waiting for an eviction.
  duration: 5s
  or: never
  plausible: 1s to 60s


# Journals, and the crossbars that merge them

journal.replicas:
  note: "Replicas per journal: one per zone, or one per region including the witness."
  number: 3
  plausible: 3 to 9
  engineer: <talk>

journal.quorum:
  note: Replicas that must persist an entry. Must be a majority.
  number: 2
  plausible: 2 to 5
  engineer: <paper>, section 5.4

journal.persist:
  note: Time for a journal replica to write to disk.
  distribution: lognormal(p50 1.5ms, p99 3.5ms)
  ideal: 0ms
  plausible: 0.2ms to 5ms
  calibrated: COMMIT p99 of 7.4 ms in a single region

journal.head:
  note: "Location of a journal's head: next to its leader (hypothesis H1) or in the nearest other region (H2)."
  choice: leader, remote
  inferred: both fit the paper's p99; its figure 4 shows remote heads

journal.peer-confirmation:
  note: Applies if the witness is nearer to a peer than the other peer is. The peer nearest to the witness then leads all shards, and its own clients get their acknowledgements by way of the other peer.
  choice: on, off
  ideal: off
  inferred: three reports of 80 to 93 ms for writes in Virginia and Oregon (github.com/gkoufie1/aws-dr-proven-rto-rpo, marcbowes/riv26-codetalk, eranmaha/loki-examples)

journal.catch-up-rate:
  note: Speed at which a returning replica replays missed entries, relative to the rate at which they were written.
  factor: x5
  or: unlimited
  ideal: unlimited
  plausible: x1.2 to x20

journal.retention:
  note: Time for which replicas keep entries. A replica that was down for longer restarts from a copy.
  duration: 5m
  plausible: 1m to 72h

journal.adoption:
  note: Method by which a replica adopts a new leader's log. 'entrywise' is incorrect and is used to test the safety checks.
  choice: whole, entrywise

crossbar.flush:
  note: Minimum interval between two batches that a crossbar releases to storage.
  duration: 0.5ms
  ideal: 0ms
  plausible: 0ms to 5ms

crossbar.hop:
  note: Crossbar processing time per entry or closed timestamp.
  distribution: lognormal(p50 0.3ms, p99 1.5ms)
  ideal: 0ms
  plausible: 0.1ms to lognormal(p50 0.3ms, p99 15ms)


# Storage replicas

storage.read-time:
  note: Time for a storage replica to serve a read.
  distribution: 0.4ms
  ideal: 0ms
  plausible: 0.1ms to 2ms
  calibrated: SELECT p99 of 2.1 / 1.8 / 1.4 ms

storage.apply-time:
  note: Time to apply the rows of one journal entry to one partition.
  distribution: 0.05ms
  ideal: 0ms
  plausible: 0.01ms to 1ms

storage.write-rate:
  note: Rows per second that one partition accepts from transactions above bulk.threshold. Their commits queue for it.
  rate: 20000/s
  or: unlimited
  ideal: unlimited
  plausible: 3000/s to 50000/s
  measured: "<migration>: 20,000 rows a second into one key range (second hand); an earlier edition gave 16,000"

storage.capacity:
  note: Concurrent reads per storage replica.
  number: 16
  or: unlimited
  ideal: unlimited
  plausible: 4 to 64

storage.retention:
  note: Time for which old row versions are kept. Reads of older snapshots are rejected.
  duration: 5m
  plausible: 10s to 10m
  engineer: <paper>, section 5.3

storage.replace-after:
  note: Time for which a storage replica is down before a new one is built in its zone. A process that restarts sooner keeps its rows, which is inferred.
  duration: 10s
  or: never
  plausible: 1s to 120s
  inferred: unpublished; <talk> describes the replacement, and the delay is assumed to equal health.sustain

storage.replacement-time:
  note: Time to restore a new storage replica from a snapshot, excluding catch-up.
  distribution: 5s
  ideal: 0ms
  plausible: 1s to 300s
  engineer: <paper>, section 7, which says seconds

storage.snapshot-age:
  note: Age of the snapshot that a replica starts from after a failure, a split or a scale-out. The replica replays the journal from that point.
  duration: 5s
  ideal: 0ms
  plausible: 1s to 5m
  inferred: <paper>, which says that the snapshot is made continuously (section 5), and that a new server serves in seconds (section 7)

storage.split-restore-time:
  note: Time for a replica that a split or a scale-out adds to restore its rows from a snapshot, excluding catch-up.
  distribution: 2s
  ideal: 0ms
  plausible: 1s to 60s
  inferred: <paper>, section 7, which says that a new server serves in seconds

storage.split-snapshot-age:
  note: Another name of storage.snapshot-age. If a scenario sets both, this one applies to splits and scale-outs.
  duration: 5s
  ideal: 0ms
  plausible: 1s to 5m
  inferred: the default of storage.snapshot-age


# Scaling: the initial size of a cluster, and the controller that grows it. AWS has published none of these values.

scaling.initial-utilization:
  note: Utilization of leaders and storage replicas up to which an established cluster with automatic sizes starts. The default leaves room for the loss of one zone in three.
  share: 45%
  plausible: 20% to 60%

scaling.partition-size:
  note: Data per storage partition of an established cluster. The data are the rows of all tables times cost.row-size.
  size: 32GiB
  or: unlimited
  ideal: unlimited
  plausible: 1GiB to 256GiB

scaling.interval:
  note: Interval over which the controller measures utilization.
  duration: 500ms
  plausible: 100ms to 10s

scaling.threshold:
  note: Utilization of a leader, a storage replica or storage.write-rate above which the controller splits.
  share: 70%
  plausible: 60% to 80%

scaling.sustain:
  note: Time for which utilization must exceed scaling.threshold before the controller acts. The real service may take minutes.
  duration: 3s
  plausible: 1s to 10m

scaling.hot-share:
  note: Share of a server's requests on one row from which the controller does not split. The reads of such a row get another replica.
  share: 80%
  plausible: 50% to 95%


# The control plane: which regions are members

membership.heartbeat:
  note: Interval between membership heartbeats.
  duration: 500ms
  plausible: 50ms to 1s

membership.detect:
  note: Time without a heartbeat from a full region before a peer proposes to evict it. This is the largest part of the RTO.
  duration: 3s
  plausible: 1s to 60s
  inferred: unpublished; <talk> says only that detection is very quick

membership.vote-time:
  note: Processing time of a membership vote.
  distribution: 200ms
  ideal: 0ms
  plausible: 10ms to 10s

membership.stable-time:
  note: Time for which a returning region must be healthy before it is readmitted.
  duration: 60s
  plausible: 0s to 600s

membership.eviction:
  note: With 'off', a failed region is never evicted. Used in tests.
  choice: on, off
  engineer: <cap>

control-plane.refuse-after:
  note: Time without a quorum after which a region rejects requests immediately instead of letting clients wait.
  duration: 5s
  or: never
  plausible: 500ms to 60s

health.detector:
  note: With 'off', a part that half works is never drained or evicted.
  choice: on, off
  inferred: the user guide says that access is redirected from an impaired component or zone; AWS has published no detector

health.sustain:
  note: Time for which a node, zone or region must keep failing probes before it is drained or evicted. This is the largest part of the RTO of a partial failure.
  duration: 10s
  plausible: 2s to 120s
  inferred: unpublished; FoundationDB waits 120 s

health.interval:
  note: Time between two rounds of probes. A control plane probes only after a complaint, and while a part waits to return.
  duration: 250ms
  plausible: 100ms to 500ms
  inferred: unpublished; a window needs several rounds

health.window:
  note: Period over which a control plane counts bad probes. It must hold 8 to 600 rounds.
  duration: 5s
  plausible: 4s to 60s
  inferred: unpublished; long enough to show a few percent of packet loss

health.late:
  note: Extra round-trip time, or difference between clocks, at which a probe within a region is bad.
  duration: 10ms
  plausible: 5ms to 100ms
  inferred: unpublished; FoundationDB reports a peer at 50 ms, but leases and election timeouts within a region are about that short

health.region-late:
  note: Extra round-trip time, or difference between clocks, at which a probe between regions is bad.
  duration: 200ms
  plausible: 100ms to 2s
  inferred: unpublished; with little more delay, commits across shards no longer fit into the lease

health.bad-share:
  note: Share of bad probes at which a zone, a region or a link is suspected. A probe that loses a packet is bad. A part that still serves its clients is drained only at up to three times this share.
  share: 8%
  plausible: 2% to 25%
  inferred: unpublished; FoundationDB reports a peer at 10% of timeouts

health.harm-share:
  note: Share of a region's transactions in the last minute that must go unserved before a peer is evicted for loss, delay or drops. With 0%, probes alone decide.
  share: 2%
  plausible: 0.5% to 10%
  inferred: unpublished; an evicted region serves none of its clients for at least membership.stable-time

health.harm-latency:
  note: Total wait for reads and the commit at which the detector counts a transaction as unserved. One that ends without its answer counts too.
  duration: 1500ms
  plausible: 500ms to 5s
  inferred: unpublished; longer than two retransmissions between distant regions

health.slow-factor:
  note: Slowdown of a node's own work at which its probes are bad. Time in a queue does not count, so overload drains nothing.
  factor: x10
  plausible: x3 to x100
  inferred: unpublished; well above the usual variation of service times

health.region-slow-factor:
  note: Slowdown at which the probes of a node in another region are bad. It is higher than health.slow-factor, because an evicted region serves none of its clients.
  factor: x100
  plausible: x10 to x1000
  inferred: unpublished; at about this slowdown, a small transaction takes half a second

health.false-suspicions-until:
  note: Until this time, each control plane also drains or evicts healthy parts at random. Used to test that suspicion is never unsafe.
  duration: 0s


# Single-writer engine with row locks, shared by Aurora and the self-managed database

engine.isolation:
  note: Isolation level. With read-committed, a blocked write continues on the newest row version. With repeatable-read, the first updater wins and later ones fail with 40001.
  choice: read-committed, repeatable-read
  documented: <postgresql>, transaction isolation

engine.serializable:
  note: "Mechanism of `isolation: serializable`. With ssi, reads block no writer and a transaction that could cause an anomaly fails with 40001. With shared-locks, reads lock their rows."
  choice: ssi, shared-locks
  documented: <postgresql>, transaction isolation, serializable snapshot isolation

engine.statement-time:
  note: Processing time per statement.
  distribution: 0.15ms
  ideal: 0ms
  plausible: 0.05ms to 2ms
  inferred: "fitted with engine.write-time to <seoul>: orders of six to ten statements on Aurora Serverless had a p99 of 7.9 ms"

engine.write-time:
  note: Additional processing time for a statement that writes.
  distribution: 0.1ms
  ideal: 0ms
  plausible: 0ms to 2ms
  inferred: fitted with engine.statement-time

engine.row-time:
  note: Processing time for each row that a statement writes beyond bulk.threshold.
  duration: 10us
  ideal: 0ms
  plausible: 2us to 100us
  inferred: not measured on Aurora; equal to query-processor.row-time, so that architectures are comparable

engine.capacity:
  note: Concurrent statements per instance, which is its number of processors. The instance is billed at this size.
  number: 16
  or: unlimited
  ideal: unlimited
  plausible: 2 to 128
  inferred: 16 vCPUs, as in a db.r6g.4xlarge

engine.connect-time:
  note: Time to open a connection, including process start and authentication.
  distribution: lognormal(p50 10ms, p99 60ms)
  ideal: 0ms
  plausible: 2ms to 200ms

engine.connect-cpu:
  note: The part of engine.connect-time, at most, that occupies a processor. Statements and other new connections queue behind it.
  duration: 12ms
  ideal: 0ms
  plausible: 2ms to 20ms
  inferred: pgbench -C on PostgreSQL 15 on a busy machine cost 11.5 to 12.8 ms with TLS and SCRAM, and 8 to 9.4 ms without

engine.abandoned-connect-share:
  note: The share of engine.connect-cpu that a connection uses if its client has given up before a processor is free. The server starts a process, but skips TLS and authentication.
  share: 40%
  plausible: 20% to 100%
  inferred: on PostgreSQL 15 on a busy machine, such a connection cost 5.0 of 13.8 ms with TLS and SCRAM, and 5.4 of 10.4 ms without TLS

engine.max-connections:
  note: Maximum number of open connections per instance.
  number: 5000
  or: unlimited
  ideal: unlimited
  plausible: 100 to 16000
  documented: "Aurora PostgreSQL, max_connections: at most 5000 by default"

engine.deadlock-timeout:
  note: Time that a statement waits for a lock before it checks for a deadlock. If it finds one, that statement is aborted. With 0ms it checks immediately.
  duration: 1s
  plausible: 0ms to 5s
  documented: <postgresql>, deadlock_timeout

engine.lock-timeout:
  note: Time after which a statement that waits for a lock fails.
  duration: never
  or: never
  plausible: 1s to 60s
  documented: <postgresql>, lock_timeout

engine.keepalive:
  note: Time after which the session of an unreachable client is closed and its locks are released. It is tcp_keepalives_idle plus tcp_keepalives_interval times tcp_keepalives_count. A self-managed server has its own default.
  duration: 360s
  or: never
  ideal: never
  plausible: 5s to 7875s
  documented: "<rds-guide>, dead connection handling: 300 s, and then 2 probes of 30 s"

engine.retention:
  note: Time for which old row versions are kept for lagging readers.
  duration: 5m
  plausible: 10s to 60m


# Self-managed database and its operators

self-managed.keepalive:
  note: The engine.keepalive of a self-managed server. If a scenario sets only engine.keepalive, that value applies.
  duration: 7875s
  or: never
  ideal: never
  plausible: 5s to 7875s
  documented: "<postgresql>, TCP settings, which default to those of the system; Linux waits 7200 s, and then sends 9 probes of 75 s"

self-managed.persist:
  note: Time to write a commit to the local disk.
  distribution: lognormal(p50 1ms, p99 5ms)
  ideal: 0ms
  plausible: 0.1ms to 10ms

self-managed.restart-time:
  note: Time from a process crash until the database serves again from its local disk.
  distribution: lognormal(p50 30s, p99 5m)
  ideal: 0ms
  plausible: 1s to 30m

self-managed.standby:
  note: Replication to a standby in another zone. With 'sync', commits wait for one standby's disk.
  choice: none, async, sync
  documented: <postgresql>, log-shipping standby servers

self-managed.standbys:
  note: Number of standbys, unless self-managed.standby is 'none'. Each needs a zone of its own.
  number: 1
  plausible: 1 to 2

self-managed.sync-strict:
  note: With 'on', synchronous commits wait while no standby is left (Patroni's synchronous_mode_strict). With 'off' and automatic failover, they continue without one (synchronous_mode).
  choice: on, off
  documented: Patroni documentation, replication modes

self-managed.sender-timeout:
  note: Time after which the primary ends the replication to a silent standby (wal_sender_timeout). 0s disables it.
  duration: 60s
  plausible: 5s to 120s
  documented: <postgresql>

self-managed.follow-time:
  note: Time from the election of a new primary until the remaining standby streams from it.
  duration: 5s
  ideal: 0ms
  plausible: 0s to 15s
  inferred: <patroni-drills>; the first try finds no replication slot, and the next follows after wal_retrieve_retry_interval

self-managed.resend-after:
  note: Time after which log records that the standby has not acknowledged are resent.
  duration: 1s
  plausible: 0.1s to 30s

self-managed.failover:
  note: Failover to the standby. With 'automatic', an agent such as Patroni on each machine restarts or promotes the database.
  choice: manual, automatic

self-managed.failover-after:
  note: Length of the primary's lease (Patroni's ttl). The standby takes over this long after the last renewal. Sampled once per run.
  distribution: 30s
  plausible: 20s to 60s
  documented: <patroni>

self-managed.loop-wait:
  note: Interval at which an agent renews the lease and restarts a crashed database (loop_wait).
  duration: 10s
  plausible: 2s to 15s
  documented: <patroni>

self-managed.retry-timeout:
  note: Time for which the primary's agent retries a failed renewal before it stops the database (retry_timeout).
  duration: 10s
  plausible: 3s to 20s
  documented: <patroni>

self-managed.timer-limits:
  note: Applies Patroni's limits to failover-after (at least 20 s), loop-wait (1 s) and retry-timeout (3 s). One loop and two retry timeouts must fit into the lease. Use 'off' for older versions and other agents.
  choice: on, off
  documented: Patroni 3.2, dynamic configuration

self-managed.start-timeout:
  note: Time that a crashed primary may take to restart before its agent releases the lease (primary_start_timeout).
  duration: 5m
  plausible: 0s to 10m
  documented: <patroni>

self-managed.max-lag:
  note: Largest lag at which an agent promotes the standby (maximum_lag_on_failover). Beyond it, operators must. Each written row counts as limits.row-size.
  size: 1MiB
  or: unlimited
  ideal: unlimited
  plausible: 1MiB to 100MiB
  documented: <patroni>

self-managed.agent-restart-time:
  note: Time for an agent to restart the database, including crash recovery. It grows with the log since the last checkpoint. If only restart-time is set, that applies.
  distribution: lognormal(p50 3.5s, p99 15s)
  ideal: 0ms
  plausible: 1s to 30s
  inferred: <patroni-drills>

self-managed.election-time:
  note: Time from the expiry of the lease until the standby's agent holds it.
  distribution: lognormal(p50 0.5s, p99 2.5s)
  ideal: 0ms
  plausible: 0.1s to 3s
  inferred: <patroni-drills>

self-managed.peer-timeout:
  note: Time for which the standby's agent waits for a silent primary before it takes an expired lease.
  duration: 2s
  ideal: 0ms
  plausible: 0s to 4s
  documented: <patroni>

self-managed.agent-promote-time:
  note: Time for an agent to promote the standby. If only promote-time is set, that applies.
  distribution: lognormal(p50 0.5s, p99 2s)
  ideal: 0ms
  plausible: 0.1s to 10s
  inferred: <patroni-drills>

self-managed.shutdown-time:
  note: Time for which the primary's database shuts down in a planned switchover.
  distribution: lognormal(p50 0.4s, p99 2s)
  ideal: 0ms
  plausible: 0.1s to 10s
  inferred: <patroni-drills>

self-managed.shutdown-poll:
  note: Interval at which the agent checks whether that shutdown has ended. Only then does it release the lease.
  duration: 1s
  ideal: 0ms
  plausible: 0.1s to 1s
  documented: <patroni>

self-managed.proxy:
  note: With automatic failover, a proxy such as HAProxy sends clients to the machine that holds the lease. With 'off', clients follow after the time in repoint.
  choice: on, off
  inferred: <haproxy>

self-managed.proxy-interval:
  note: Interval between the proxy's health checks (HAProxy's inter). It is also the timeout of a check.
  duration: 3s
  plausible: 1s to 5s
  inferred: <haproxy>

self-managed.proxy-rise:
  note: Consecutive successful checks after which the proxy uses a machine (rise).
  number: 2
  plausible: 1 to 5
  inferred: <haproxy>

self-managed.proxy-fall:
  note: Consecutive failed checks after which the proxy closes a machine's connections (fall).
  number: 3
  plausible: 1 to 5
  inferred: <haproxy>

self-managed.proxy-retries:
  note: Number of times that the proxy tries a closed port again while the client's new connection waits (retries).
  number: 2
  plausible: 0 to 3
  inferred: <haproxy>

self-managed.proxy-retry-wait:
  note: Time between those tries.
  duration: 1s
  ideal: 0ms
  plausible: 0.1s to 1s
  documented: HAProxy 2.6, configuration manual, 'retries'

self-managed.promote-time:
  note: Time for operators to promote the standby.
  distribution: 10s
  ideal: 0ms
  plausible: 1s to 5m

self-managed.backup-every:
  note: Interval between the starts of backups. A start is skipped while a backup is running. If a scenario sets only backup.every, that value applies.
  duration: 24h
  or: never
  plausible: 1h to 168h
  engineer: <talk>

self-managed.backup-phase:
  note: Time from the start of the run to the first backup. Sampled once per run.
  distribution: uniform(0h, 24h)
  plausible: 0h to 23h
  inferred: a run may start at any time of day

self-managed.backup-duration:
  note: Duration of a backup. It contains the data committed before it started and is usable once it is complete.
  distribution: 1h
  ideal: 0ms
  plausible: 0h to 8h
  inferred: <custom>

self-managed.backup-failure:
  note: Share of backups that are unreadable. The failure is detected during restore.
  share: 2%
  ideal: 0%
  plausible: 0% to 30%
  inferred: <custom>

self-managed.backup-place:
  note: Location of the backups. 'other-region' applies only if the scenario has another region.
  choice: other-region, other-zone
  inferred: <custom>

self-managed.backups-kept:
  note: Number of backups retained.
  number: 7
  plausible: 1 to 30
  inferred: <custom>

self-managed.log-every:
  note: Interval at which the log is archived with the backups.
  duration: never
  or: never
  plausible: 30s to 1h
  documented: <postgresql>, continuous archiving (archive_timeout)

self-managed.check-every:
  note: Interval between the operators' health checks of the primary.
  duration: 60s
  ideal: 1s
  plausible: 10s to 10m
  inferred: <custom>

self-managed.detect:
  note: Time until operators recognise the failure.
  distribution: lognormal(p50 10m, p99 2h)
  ideal: 0ms
  plausible: 1m to 8h
  inferred: <custom>

self-managed.decide:
  note: Time until operators decide to abandon the primary.
  distribution: lognormal(p50 20m, p99 3h)
  ideal: 0ms
  plausible: 1m to 8h
  inferred: <custom>

self-managed.provision:
  note: Time to provision a replacement machine.
  distribution: lognormal(p50 1h, p99 24h)
  ideal: 0ms
  plausible: 5m to 72h
  inferred: <custom>

self-managed.data-size:
  note: Another name of backup.data-size. If a scenario sets both, this one applies to self-managed PostgreSQL. Its default applies only to the replacement of a server.
  size: 500GB
  plausible: 1GB to 10000GB
  inferred: <custom>

self-managed.restore-bandwidth:
  note: Data copied per second during a restore.
  size: 100MB
  or: unlimited
  ideal: unlimited
  plausible: 10MB to 1GB
  inferred: <custom>

self-managed.validate:
  note: Time to validate the restored data before it is used.
  distribution: lognormal(p50 30m, p99 4h)
  ideal: 0ms
  plausible: 0m to 8h
  inferred: <custom>

self-managed.repoint:
  note: Time until clients use the address of the new machine, unless a proxy follows the lease.
  distribution: 5m
  ideal: 0ms
  plausible: 10s to 2h
  inferred: <custom>


# Active-active with asynchronous replication

active-active-lww.resolver:
  note: Rule that resolves conflicting versions of a row. 'order-merge' keeps the greater quantity.
  choice: last-writer-wins, vector-clock, vector-clock-total-order, order-merge
  documented: <global-tables>

active-active-lww.clock:
  note: Source of write timestamps. A hybrid clock never falls below a timestamp that the writer has seen.
  choice: wall, hybrid
  engineer: <about-time>

active-active-lww.lag:
  note: Delay before a durable write is sent to other regions. Including network time, the lag is usually below 1 s.
  distribution: lognormal(p50 300ms, p99 900ms)
  ideal: 0ms
  plausible: 50ms to 5s
  documented: <global-tables>

active-active-lww.bandwidth:
  note: Data per second in each replica's stream to another region. Rows have the size limits.row-size.
  size: 16MiB
  or: unlimited
  ideal: unlimited
  plausible: 64KiB to 256MiB

active-active-lww.apply-delay:
  note: Time from arrival in another region until a write is visible. Sampled per write, so writes can be reordered.
  distribution: 0ms
  plausible: 0ms to exponential(500ms)

active-active-lww.persist:
  note: Time for one replica to write an entry or a batch to disk.
  distribution: lognormal(p50 1ms, p99 4ms)
  ideal: 0ms
  plausible: 0.2ms to 10ms
  inferred: <usual>

active-active-lww.write-quorum:
  note: Replicas in the region that must persist a write before it is acknowledged.
  number: 2
  ideal: 1
  plausible: 1 to 3
  inferred: <usual>

active-active-lww.read-quorum:
  note: Replicas in the region that a statement reads from.
  number: 2
  ideal: 1
  plausible: 1 to 3
  inferred: <usual>

active-active-lww.read-time:
  note: Time for a replica to serve a read.
  distribution: 0.4ms
  ideal: 0ms
  plausible: 0.1ms to 5ms
  inferred: <usual>

active-active-lww.read-timeout:
  note: Time after which a read is sent to all replicas in the region.
  duration: 50ms
  plausible: 5ms to 500ms
  inferred: <usual>

active-active-lww.request-time:
  note: CPU time per request. A replica has engine.capacity processors.
  distribution: 0.3ms
  ideal: 0ms
  plausible: 0.1ms to 2ms
  inferred: <usual>

active-active-lww.connect-time:
  note: Time to open a connection.
  distribution: 5ms
  ideal: 0ms
  plausible: 1ms to 50ms
  inferred: <usual>

active-active-lww.give-up:
  note: Time without a quorum after which a statement fails or the outcome of a commit is reported as unknown.
  duration: 2s
  plausible: 0.5s to 10s
  inferred: <usual>

active-active-lww.resend-after:
  note: Time after which an unacknowledged write is resent.
  duration: 1s
  plausible: 0.5s to 10s
  inferred: <usual>

active-active-lww.heartbeat:
  note: Interval between heartbeats of a region's replicas. The endpoint stops using a replica after three missed heartbeats.
  duration: 500ms
  plausible: 100ms to 5s
  inferred: <usual>

active-active-lww.takeover-timeout:
  note: Time without a heartbeat after which a neighbouring replica forwards a failed replica's writes to other regions.
  duration: 3s
  plausible: 1s to 60s
  inferred: <usual>

active-active-lww.rebuild-time:
  note: Time to rebuild a replica from another one after disk loss.
  distribution: 5m
  plausible: 10s to 1h
  inferred: <usual>

active-active-lww.decrements:
  note: Share of writes that decrement the quantity they read by 1. The other writes increment it.
  share: 50%
  plausible: 0% to 100%
  inferred: assumed; models a stock counter


# Aurora in one region: six copies of storage, readers, failover

aurora.persist:
  note: Time for a storage copy to persist a log record. Similar to a DSQL journal's, so that architectures are comparable.
  distribution: lognormal(p50 1.2ms, p99 2.5ms)
  ideal: 0ms
  plausible: 0.3ms to 5ms

aurora.storage-resend:
  note: Time after which records that a storage copy has not acknowledged are resent.
  duration: 200ms
  plausible: 50ms to 2s

aurora.segment-repair:
  note: Time to rebuild a storage copy from the others, after the loss of its disk or host.
  distribution: 10s
  ideal: 0ms
  plausible: 5s to 120s
  documented: "Amazon Aurora (SIGMOD 2017): 10 GB segments, about 10 s on a 10 Gbps link"

aurora.readers:
  note: Reader instances in addition to the writer, placed in the following zones. With 0 there is no standby.
  number: 1
  plausible: 0 to 15
  documented: "<aurora-guide>: up to 15"

aurora.standby-reads:
  note: With 'off', the readers of aurora-multi-az accept no connections until they are promoted, like the standby of an RDS Multi-AZ instance.
  choice: on, off
  documented: Amazon RDS user guide, Multi-AZ DB instance deployments

aurora.reader-tiers:
  note: Promotion tiers of the readers, in order. The lowest tier is promoted first, and the largest instance breaks ties. With 'independent', all are in tier 2, so serverless readers do not scale with the writer.
  choice: rising, equal, falling, independent
  documented: <aurora-guide>, high availability

aurora.reader-sizes:
  note: Processor counts of the readers, in order. With 'rising' or 'falling', each has twice or half as many as the previous one.
  choice: equal, rising, falling

aurora.acu-range:
  note: Minimum and maximum capacity of serverless instances, such as 0.5..64. It replaces engine.capacity. With 'none', instances do not scale.
  capacity: none
  or: none
  documented: <aurora-guide>, how Aurora Serverless v2 works

aurora.acu-connections:
  note: Connections for each ACU of the maximum of aurora.acu-range. They bound the default of engine.max-connections.
  number: 210
  or: unlimited
  ideal: unlimited
  plausible: 189 to 210
  documented: "<aurora-guide>, maximum connections for Aurora Serverless v2: PostgreSQL has 189 at 1 ACU, and 3,360 at 16 ACU"

aurora.acu-connections-cap:
  note: Highest default of engine.max-connections if aurora.acu-range starts at 0 or 0.5.
  number: 2000
  or: unlimited
  ideal: unlimited
  plausible: 2000 to 5000
  documented: "<aurora-guide>, maximum connections for Aurora Serverless v2: only PostgreSQL has this cap"

aurora.acu-burst:
  note: Capacity that an overloaded serverless instance reaches within a second.
  number: 12
  plausible: 3 to 12
  unit: ACU
  documented: "AWS's announcement of August 2026 (read in quotation): up to 12 ACU, on platform versions 3 and 4; one user measured about 3 ACU in 2024"

aurora.acu-doubling-time:
  note: Time in which a serverless instance can double its capacity above aurora.acu-burst, or halve it.
  duration: 2m
  ideal: 0ms
  plausible: 15s to 5m
  inferred: "<aurora-guide>: larger instances grow faster, at an unpublished rate; AWS's blog of 2026 (read in quotation) took 22 min for the nine doublings to 256 ACU; one user measured 15 to 73 s from 4 to 8 ACU in 2024, and 3 min to halve"

aurora.acu-per-processor:
  note: Capacity of a serverless instance that equals one processor.
  number: 4
  plausible: 1 to 4
  unit: ACU
  inferred: an ACU has 2 GiB of memory, and the db.r classes have 8 GiB for each vCPU

aurora.acu-utilization:
  note: CPU utilization towards which a serverless instance scales.
  share: 50%
  plausible: 40% to 90%

aurora.reader-lag:
  note: Time from a commit until a reader shows it, excluding network time.
  distribution: lognormal(p50 20ms, p99 100ms)
  ideal: 0ms
  plausible: 1ms to 1s
  documented: "<aurora-guide>: usually much less than 100 ms"

aurora.reader-lag-per:
  note: Whether commits become visible in order after a lag that varies over time (commit), or each read samples its own lag (read).
  choice: commit, read
  inferred: "'read' follows probabilistically bounded staleness (VLDB 2012)"

aurora.heartbeat:
  note: Interval between heartbeats from instances to the control plane. If it exceeds aurora.failover-detect, half of that time applies.
  duration: 1s
  plausible: 100ms to 2s

aurora.failover-detect:
  note: Time without a heartbeat from the writer after which a reader is promoted. If a scenario sets it, an RDS instance that loses its standby also stalls its commits for this long.
  duration: 3s
  plausible: 1s to 30s
  inferred: the remainder of the 6 s failover with a topology-aware driver in <talk>

aurora.promotion-time:
  note: Time for a reader to restart as the writer, excluding the takeover of the volume.
  distribution: lognormal(p50 2s, p99 5s)
  ideal: 0ms
  plausible: 0.5s to 20s
  idle-up-to: 10s
  documented: "<aurora-guide>, high availability: a few seconds. A user of the JDBC wrapper waited about 20 s for the new writer (issue 1075 of its repository). The idle failovers of `validate field` took at most 16 s, including DNS"

aurora.restart-time:
  note: Time for a recovered instance to restart.
  distribution: lognormal(p50 3s, p99 10s)
  ideal: 0ms
  plausible: 1s to 30s
  idle-up-to: 15s
  documented: "<aurora-guide>: crash recovery in seconds"

aurora.reboot-time:
  note: Time for an instance of Aurora or RDS to shut down and start again in an ordered reboot.
  distribution: lognormal(p50 6s, p99 16s)
  ideal: 0ms
  plausible: 3s to 40s
  idle-up-to: 20s
  inferred: "aurora.restart-time, and as long again for the shutdown; <rds-drills>: 7 s; <aurora-guide>: it depends on the activity"

aurora.restart-grace:
  note: Time for which Aurora waits for a crashed writer that is restarting on its host, before aurora.failover-detect begins. By default, RDS waits for the whole recovery.
  duration: 10s
  ideal: 0ms
  plausible: 0s to 30s
  inferred: "<aurora-lab>: an engine crash typically causes a restart of about 3 s and no failover; no limit is published"

aurora.demotion-time:
  note: Time for a replaced writer to return as a reader. If a scenario sets only aurora.restart-time, that value applies.
  distribution: uniform(6s, 10s)
  ideal: 0ms
  plausible: 2s to 30s
  idle-up-to: 18s
  inferred: "fitted to <blue-green-series>: a manual failover refused connections for about 10 s; <aurora-lab>: the old writer answered within 7 s"

aurora.recreation-time:
  note: Time to recreate a writer when no reader can take over.
  distribution: uniform(10m, 15m)
  ideal: 0ms
  plausible: 5m to 20m
  engineer: "<talk>: 10 to 15 min; <aurora-guide>, high availability: typically under 10"

aurora.recreation-zone:
  note: Zone in which a writer is recreated when no reader can take over. With 'same', a zone outage lasts until the zone recovers or an operator adds an instance.
  choice: same, any
  documented: "<aurora-guide>, high availability: recreated in the same zone (read in quotation)"

aurora.demotion:
  note: With 'restart', a planned failover stops the writer at once, and a replaced writer needs aurora.demotion-time to return as a reader. With 'instant', it serves until it is fenced and then reads at once.
  choice: restart, instant
  inferred: "<jdbc-wrapper>, issue 1075: reads fail during a planned failover (second hand)"

aurora.reader-restart:
  note: Readers that restart when the writer restarts or fails over within its region. Before Aurora PostgreSQL 15.2, 14.7, 13.10 and 12.14, all did. Those of secondary regions can do so before 16.6, 15.10, 14.15, 13.18 and 12.22.
  choice: none, secondary-regions, all
  documented: "<aurora-guide>: rebooting with read availability; limitations of global databases; cross-Region resiliency for secondary clusters"

aurora.instance-creation:
  note: Time to create an instance that an operator adds.
  distribution: uniform(5m, 15m)
  ideal: 0ms
  plausible: 3m to 20m
  engineer: <talk>

aurora.major-upgrade-time:
  note: Time for which an in-place major version upgrade keeps the database offline. It grows with the number of database objects, so rehearse it on a clone.
  distribution: uniform(10m, 15m)
  ideal: 0ms
  plausible: 3m to 60m
  inferred: "AWS gives no figure; users report 15 min (Enterprise-CMCS/managed-care-review, pull request 1462) and about 1 h for large clusters (Wiz, AWS Database Blog)"

aurora.minor-upgrade-time:
  note: Time for which an in-place minor version upgrade keeps a cluster offline.
  distribution: uniform(5s, 60s)
  ideal: 0ms
  plausible: 3s to 3m
  documented: "<aurora-guide>, zero-downtime patching: throughput drops for a few seconds to about one minute"

aurora.green-apply-rate:
  note: Rows that the green environment of a blue/green deployment applies. Green lags while blue writes more.
  rate: 5000/s
  or: unlimited
  ideal: unlimited
  plausible: 1000/s to 50000/s
  inferred: "<aurora-guide>, blue/green limitations: the apply process is single-threaded; no rate is published"

aurora.blue-green-time:
  note: Time that a blue/green switchover in one region needs after green has caught up, excluding the DNS update.
  distribution: lognormal(p50 13s, p99 35s)
  ideal: 0ms
  plausible: 1s to 45s
  inferred: "fitted to <blue-green-series>: writes stopped for 14 s through RDS Proxy. AWS announced under 5 s in January 2026 (second hand); other users measured 1.6 s (ca-srg.dev), 3 s (ignit.group) and 30 s (Wiz) in total"

aurora.old-blue-time:
  note: Time after a blue/green switchover for which the old blue cluster accepts no connections. A client with its address cannot even read.
  distribution: uniform(8s, 16s)
  ideal: 0ms
  plausible: 0s to 30s
  inferred: "fitted to <blue-green-series>: new connections timed out for 26 s in total, and then reached old blue"

aurora.blue-green-timeout:
  note: Time after which a blue/green switchover is rolled back, unless the fault sets 'timeout'.
  duration: 300s
  documented: <aurora-guide>, switching a blue/green deployment

aurora.driver:
  note: "Method by which clients find the writer: DNS, a topology-aware driver (wrapper), or RDS Proxy (proxy). The proxy also keeps connections open and holds new transactions during a failover."
  choice: dns, wrapper, proxy
  documented: <jdbc-wrapper>; <aurora-guide>, RDS Proxy

aurora.proxy-delay:
  note: Time that RDS Proxy adds to each round trip.
  duration: 1ms
  ideal: 0ms
  plausible: 0.2ms to 5ms

aurora.proxy-wait:
  note: Time for which RDS Proxy holds a transaction that no instance accepts (ConnectionBorrowTimeout).
  duration: 120s
  plausible: 1s to 300s
  inferred: the default of ConnectionBorrowTimeout (second hand)

aurora.proxy-reads:
  note: Instances that serve the reads which ask RDS Proxy for a reader. Its read-only endpoint uses only readers. Choose 'any' if your application falls back to the writer.
  choice: readers, any
  documented: <aurora-guide>, RDS Proxy endpoints

aurora.dns-update:
  note: Time from promotion until DNS returns the new writer, after a failure. The whole failover then takes about 30 s, as stated in AWS re:Invent 2025, DAT442.
  distribution: uniform(15s, 20s)
  ideal: 0ms
  plausible: 3s to 40s
  documented: <aurora-guide>, DNS propagation

aurora.planned-dns-update:
  note: Time until DNS returns the new writer after a manual failover or a blue/green switchover. If a scenario sets only aurora.dns-update, that value applies.
  distribution: uniform(4s, 10s)
  ideal: 0ms
  plausible: 0s to 20s
  idle-up-to: 12s
  inferred: "fitted to five manual failovers of 10 s to 16 s in total (zatoima.github.io); <blue-green-series> also saw about 10 s. Six drills of another user took 1.4 to 2.3 s, which leaves no time for DNS"

aurora.dns-ttl:
  note: Time for which a client caches a DNS answer. With 'client' hikaricp or dsql-jdbc, the default is Java's 30s. A stated value applies to all workloads.
  duration: 5s
  ideal: 0ms
  plausible: 0s to 60s
  documented: <aurora-guide>, cluster endpoints; for Java, networkaddress.cache.ttl in the JDK's java.security

aurora.dns-cache-age:
  note: Age of a client's first DNS answer. With 'new', it expires exactly aurora.dns-ttl after the first connection in every run.
  choice: random, new
  inferred: a failure is independent of the time of the last lookup

aurora.topology-poll:
  note: Interval at which a topology-aware driver polls for the new writer during a failover.
  duration: 100ms
  ideal: 0ms
  plausible: 50ms to 30s
  documented: <jdbc-wrapper>

aurora.driver-detect:
  note: Time for a topology-aware driver or RDS Proxy to detect an unresponsive writer. The default assumes tuned keep-alive; an untuned wrapper 4.4.0 needs about 45 s (second hand).
  duration: 5s
  plausible: 3s to 45s
  documented: TCP keep-alive 1/1/5, as the wrapper's documentation advises


# RDS for PostgreSQL, simulated as aurora-multi-az

rds.deployment:
  note: Makes aurora-multi-az stand for RDS. An instance is Multi-AZ, or Single-AZ with aurora.readers 0. A Multi-AZ cluster has two readers by default, and commits only while one of them runs. Other architectures ignore this.
  choice: none, instance, cluster
  documented: <rds-guide>, Multi-AZ deployments

rds.multi-az-instance:
  note: With 'on', aurora-multi-az stands for an RDS instance, as with rds.deployment. Its standby serves no reads, and it fails over with the timers of RDS. Other architectures ignore this.
  choice: off, on
  documented: <rds-guide>, Multi-AZ DB instance deployments

rds.promotion-time:
  note: Time for the standby of an RDS Multi-AZ instance to recover and accept connections. It grows with the write load. A crashed primary needs as long, unless the scenario sets aurora.restart-time. If a scenario sets only aurora.promotion-time, that value applies.
  distribution: lognormal(p50 16s, p99 110s)
  ideal: 0ms
  plausible: 6s to 120s
  inferred: "fitted to whole failovers of small databases: eleven public reports have a median of 21 s. Seven event logs show 14 to 30 s until the restart. The tail covers the typical 60 to 120 s of <rds-guide>"

rds.dns-update:
  note: Time from the end of its recovery until DNS returns the promoted standby of an RDS Multi-AZ instance. If a scenario sets only aurora.dns-update, that value applies.
  distribution: uniform(0s, 2s)
  ideal: 0ms
  plausible: 0s to 20s
  inferred: "in six public drills, clients were back within 3 s of the restart, so DNS changes during the recovery"

rds.old-primary:
  note: With 'silent', the crashed or replaced primary of an RDS instance answers nothing, so connections hang until the client gives up. With 'resets', it closes them.
  choice: silent, resets
  measured: "forced failovers blocked connections for about 15 min (github.com/pgjdbc/pgjdbc, issue 1556) and 16 min (github.com/sandbox-quantum/switch, pull request 415); assumed for a crash"

rds.minor-upgrade-time:
  note: Time for which a minor version upgrade keeps an RDS instance offline. If a scenario sets only aurora.minor-upgrade-time, that value applies.
  distribution: uniform(2m, 6m)
  ideal: 0ms
  plausible: 30s to 15m
  inferred: "<rds-guide>, upgrades of PostgreSQL: the primary and the standby are upgraded together, which can take several minutes"

rds.backup-replication:
  note: With 'on', an RDS instance replicates its automated backups and its log to backup.copy-to, for point-in-time recovery there.
  choice: off, on
  documented: <rds-guide>, replicating automated backups to another region

rds.backup-replication-lag:
  note: Age of the latest restorable time in the region of replicated backups. The default is the upper end of AWS's figure.
  duration: 30m
  ideal: 0ms
  plausible: 5m to 30m
  documented: "AWS Prescriptive Guidance, disaster recovery for Amazon RDS: an RPO of 5 to 30 minutes (second hand)"


# Aurora Global Database: storage replication, failover and switchover

aurora-global.lag:
  note: Replication lag from the primary to a secondary region at any load below the bandwidth. It includes the network and apply time, and is never shorter than they are.
  distribution: lognormal(p50 50ms, p99 400ms)
  ideal: 0ms
  plausible: 20ms to 5s
  inferred: "fitted to <game-day>: mean 64 ms and maximum 728 ms at 500 commits a second; <aurora-guide>: typically less than a second"

aurora-global.lag-for:
  note: Time for which one sampled lag applies. With 0ms the lag varies continuously.
  duration: 0ms
  ideal: 60s
  plausible: 0ms to 10m

aurora-global.bandwidth:
  note: Data per second in the stream to each secondary. Higher load queues up and increases the lag.
  size: 100MiB
  or: unlimited
  ideal: unlimited
  plausible: 1MiB to 1000MiB

aurora-global.record-size:
  note: Log size per row written.
  size: 1KiB
  plausible: 100B to 64KiB

aurora-global.resend:
  note: Time without an acknowledgement after which the stream restarts from the last acknowledged position.
  duration: 2s
  plausible: 500ms to 10s

aurora-global.apply-interval:
  note: Interval at which a secondary's replication agent writes received records to its storage copies.
  duration: 10ms
  ideal: 0ms
  plausible: 1ms to 100ms

aurora-global.db-rpo:
  note: The setting rds.global_db_rpo. Commits on the primary block while every secondary lags by more than this.
  duration: never
  or: never
  plausible: 20s to 3600s
  documented: "<aurora-guide>, global databases: off by default, at least 20 s"

aurora-global.db-rpo-in:
  note: Regions that have aurora-global.db-rpo set. With 'all-regions', a promoted region blocks commits until a secondary has been rebuilt. AWS advises 'first-region' for two regions.
  choice: all-regions, first-region
  documented: "<aurora-guide>, global databases, managing RPOs (read in quotation)"

aurora-global.headless:
  note: With 'on', secondary regions have storage but no instance.
  choice: off, on
  engineer: <talk>

aurora-global.failover-time:
  note: Time from the order of an unplanned failover until the promotion starts. It includes aurora-global.fence-time, but never shortens the fence of a reachable primary.
  distribution: lognormal(p50 30s, p99 150s)
  ideal: 0ms
  plausible: 15s to 3m
  inferred: "median fitted to <game-day>: promoted after 31 s with a healthy primary; <aurora-guide>, global databases: on the order of minutes"

aurora-global.fence-time:
  note: Time from the order of an unplanned failover until Aurora tries to block writes in the old primary. Replication continues meanwhile.
  distribution: 13s
  ideal: 0ms
  plausible: 0s to 30s
  measured: <game-day>

aurora-global.fence-wait:
  note: Longest time after the fence for which the secondary still receives commits. A secondary that is further behind, or cut off, loses the rest.
  duration: 4s
  ideal: 0ms
  plausible: 0s to 10s
  inferred: "<game-day>: the roles changed 4 s after the fence, and none of 20,764 commits was lost. AWS guarantees neither"

aurora-global.old-primary:
  note: With 'silent', a primary that a failover has fenced ignores new connections until its region is rebuilt, so clients wait for their connect timeout. With 'refuses', it refuses them at once.
  choice: silent, refuses
  inferred: "one report only: a connection attempt timed out after each of two failovers of a healthy database, once after 136 s. That it lasts until the rebuild is assumed"

aurora-global.switchover-time:
  note: Time that the service needs for a switchover, excluding the lag and the promotion.
  distribution: lognormal(p50 20s, p99 40s)
  ideal: 0ms
  plausible: 5s to 75s
  engineer: "<talk>: about 30 s in total"

aurora-global.completion-time:
  note: Time from the promotion until a switchover is reported as complete. The database serves meanwhile, but a runbook waits.
  distribution: uniform(20s, 30s)
  ideal: 0ms
  plausible: 0s to 60s
  inferred: "one user's switchovers took 52 and 57 s, and 27 s from demotion to promotion (github.com/RadiumGu/graph-dependency-platform, September 2026). Another's took 54 and 85 s, and in the second most of the time came before the downtime (github.com/nubesegura/aws-multi-region-aurora-failover-active-passive)"

aurora-global.role-change:
  note: With 'restart', the instances of all regions drop their connections and restart when another region becomes the primary. With 'stop', the old writer also serves no reads once its writes are stopped. With 'keep-running', only the promoted instance restarts.
  choice: stop, restart, keep-running
  inferred: "<aurora-guide>, global databases: the database is unavailable while the clusters assume their new roles, and readers in secondary regions restart when the writer fails over; <game-day>: reads failed from the fence on, and for 32 s in a switchover"

aurora-global.switchover-timeout:
  note: Time after which a switchover is abandoned if its target has not caught up.
  duration: 5m
  plausible: 30s to 30m

aurora-global.blue-green-time:
  note: Time that a blue/green switchover of a global database needs after green has caught up, excluding the DNS update.
  distribution: lognormal(p50 55s, p99 90s)
  ideal: 0ms
  plausible: 10s to 3m
  engineer: "<talk>: as little as a minute in total"

aurora-global.rebuild-time:
  note: Time to rebuild a secondary from a new primary.
  distribution: mix(95% uniform(10m, 18m), 5% uniform(18m, 2h))
  ideal: 0ms
  plausible: 5m to 6h
  inferred: "three public drills took 13.3, 14.5 and 10 to 18 minutes; the tail is assumed, as AWS states only minutes to hours"

aurora-global.dns-update:
  note: Time for the Route 53 data plane to update the global writer endpoint after the primary region has changed.
  distribution: 5s
  ideal: 0ms
  plausible: 1s to 30s
  engineer: <talk>

aurora-global.endpoint:
  note: Endpoint through which clients write. The global writer endpoint follows the primary region. A regional cluster endpoint takes no writes while its region is a secondary, unless it forwards them.
  choice: global, regional
  documented: <aurora-guide>, connecting to a global database

aurora-global.write-forwarding:
  note: "Whether secondaries forward writes to the primary, and what their reads wait for: nothing (eventual), the session's own writes (session), or all earlier commits (global)."
  choice: off, eventual, session, global
  documented: <aurora-guide>, global databases, write forwarding

aurora-global.forwarding-share:
  note: Share of the writer's engine.max-connections that forwarded sessions may use. A write that needs a further session fails.
  share: 25%
  plausible: 10% to 100%
  documented: <aurora-guide>, apg_write_forward.max_forwarding_connections_percent

aurora-global.repoint:
  note: Time from a change of the primary region until the application is reconfigured. It applies to write forwarding with regional endpoints.
  distribution: 5m
  ideal: 0ms
  plausible: 10s to 2h
  inferred: a configuration change and a deployment, which <aurora-guide> requires

aurora-global.forwarding-idle:
  note: Time after which the primary closes a forwarded session whose secondary is unreachable, and releases its locks. Aurora MySQL uses 60 s.
  duration: 300s
  plausible: 5s to 24h
  inferred: "<aurora-guide>, write forwarding in PostgreSQL: 300 s when idle and 24 h within a transaction; assumes that TCP keep-alive (300 s) ends it first"


# Client connections and routing

connections.wait:
  note: "Maximum time that a transaction waits for a connection. A workload's `connections: {wait: ...}` overrides it, and so does the limit of `hikaricp` or `dsql-ruby-pg`. Other libraries get only a stated value."
  duration: 30s
  or: never
  ideal: never
  plausible: 250ms to 60s
  documented: "HikariCP README: connectionTimeout, 30 seconds"

connections.pool-utilization:
  note: Share of an open loop's unstated pool that is busy after a failover. The default leaves room for four attempts per transaction, and clears a backlog in a third of the outage's length.
  share: 25%
  plausible: 10% to 50%

application.health-check:
  note: Time from the failure of a zone's application instances until the load balancer stops using them. An accelerator adds application.accelerator-delay.
  distribution: uniform(35s, 65s)
  ideal: 0ms
  plausible: 7s to 120s
  inferred: "the defaults of an Application Load Balancer: two failed checks, 30 s apart, with a timeout of 5 s"

application.lost-node-time:
  note: Time for which users stay with the load balancer's node in a lost zone, until DNS has dropped it and their answer has expired, or they try another address. With 0s it is not simulated, and an RTO limit below the plausible maximum can be UNKNOWN.
  duration: 0s
  plausible: 0s to 90s
  inferred: "the TTL of 60 s in the Elastic Load Balancing user guide, after an assumed 30 s in which DNS detects the loss"

application.start-time:
  note: Time from the return of power until the application's instances serve again. With 0s it is not simulated, and a limit that the plausible maximum would miss is UNKNOWN.
  duration: 0s
  plausible: 0s to 5m
  inferred: it depends on the application; the maximum allows for a host to boot and for its process to warm up

application.accelerator-delay:
  note: Time that Global Accelerator adds to the health check of a load balancer. No AWS setting changes it, and route53.interval does not apply.
  duration: 40s
  plausible: 15s to 90s
  inferred: unpublished; one public drill moved its users after 58 s, of which the load balancer's checks took about 20 s

application.zonal-shift:
  note: Time until your own alarm has shifted traffic away from an application zone whose links to other zones are cut or impaired. Only one zone is shifted.
  duration: never
  or: never
  plausible: 10s to 1h
  documented: "Application Load Balancer user guide: zonal shift is disabled by default"

application.keep-alive:
  note: Lifetime of a user's connection to the application. While the old region answers, a user follows a traffic switch only with the next connection. Use 0s for a probe that connects for each request.
  duration: 1h
  ideal: 0ms
  plausible: 0s to 1h
  documented: "Application Load Balancer user guide: the HTTP client keepalive duration is 1 h by default, and at least 60 s"

application.error-time:
  note: Time until a user sees the error of a request that no application instance takes. It paces closed loops, and is at least 1 ms.
  duration: 100ms
  plausible: 1ms to 10s

routing.failures:
  note: Consecutive failures after which clients switch to the next endpoint.
  number: 3
  plausible: 1 to 10

routing.retry-home-after:
  note: Interval at which clients that have switched away retry their home endpoint.
  duration: 10s
  plausible: 1s to 300s

routing.dns-ttl:
  note: Time for which clients cache a DNS answer. An alias record for a load balancer always has 60 s.
  duration: 60s
  plausible: 1s to 300s
  documented: "<route53>: 60 s or less with health checks"


# Route 53 health checks and DNS failover

route53.interval:
  note: "Interval between the probes of one health checker: 30s (standard) or 10s (fast, at extra cost)."
  duration: 30s
  plausible: 10s to 30s
  documented: <route53>

route53.failure-threshold:
  note: Consecutive probe results needed to change a health checker's status.
  number: 3
  plausible: 1 to 10
  documented: <route53>

route53.checkers:
  note: Health checkers per endpoint, spread over all regions of the topology. With 0, the endpoint always counts as healthy.
  number: 16
  plausible: 1 to 32
  inferred: "<route53>: at a 30s interval, an endpoint receives a probe about every 2 s"

route53.unchecked:
  note: Regions whose DNS record has no working health check, separated by spaces. DNS keeps returning such a region when it fails.
  regions: none
  or: none
  documented: "<route53>: a record without a health check always counts as healthy"

route53.checker-regions:
  note: Regions in which the real health checkers run. The loss of one region silences at most its equal share of them.
  number: 8
  plausible: 3 to 8
  documented: "Route 53 API reference: HealthCheckRegion lists eight regions"

route53.healthy-share:
  note: An endpoint is unhealthy when at most this share of the health checkers reports it healthy.
  share: 18%
  plausible: 5% to 50%
  documented: <route53>

route53.probe:
  note: "Operation that the health check page performs: a transaction that reads a row, or only a connection."
  choice: read, connect

route53.connect-timeout:
  note: Time allowed for the health check page to accept a probe.
  duration: 4s
  plausible: 1s to 4s
  documented: <route53>

route53.response-timeout:
  note: Time allowed for the response after a probe is accepted.
  duration: 2s
  plausible: 1s to 4s
  documented: <route53>

route53.propagation:
  note: Time until all DNS servers reflect a change in health. The documented maximum is 60 s.
  distribution: uniform(0s, 1s)
  ideal: 0ms
  plausible: 0s to 60s


# List prices of us-east-1 in US dollars, and billed usage per request. They do not affect simulated behaviour

cost.month:
  note: Length of a billing month.
  duration: 30d
  plausible: 28d to 31d
  documented: <dsql-prices>

cost.price-region:
  note: Region whose list prices apply. 'auto' is the database's first region. A price that is not known there stays that of us-east-1.
  region: auto
  or: auto
  inferred: prices are known for ap-northeast-1 and ap-northeast-2, and for DSQL in eu-north-1 and eu-west-1

cost.row-size:
  note: Average size of a row. DSQL bills reads and writes by bytes, so its cost depends strongly on this value.
  size: 1KiB
  plausible: 100B to 10KiB

cost.transfer-price:
  note: Price per GB transferred between regions.
  number: 0.02
  plausible: 0.01 to 0.09
  unit: USD
  documented: <ec2-prices>

cost.dpu-price:
  note: Price per million DPU (distributed processing units).
  number: 8
  plausible: 8 to 10
  unit: USD
  documented: <dsql-prices>

cost.dpu-per-byte-written:
  note: Write DPU per byte.
  number: 0.00004883
  unit: DPU
  documented: <dsql-billing>

cost.dpu-per-byte-read:
  note: Read DPU per byte.
  number: 0.00000183105
  unit: DPU
  documented: <dsql-billing>

cost.least-row-written:
  note: Minimum billed size of a written row. An index entry is assumed to have this size.
  size: 128B
  documented: <dsql-billing>

cost.least-written:
  note: Minimum bytes billed as written for a transaction that writes.
  size: 1KiB
  documented: <dsql-billing>

cost.least-read:
  note: Minimum bytes billed as read for every transaction.
  size: 2KiB
  documented: <dsql-billing>

cost.compute-per-statement:
  note: Billed compute time of a statement. One second is one DPU.
  duration: 1ms
  plausible: 0.5ms to 10ms
  measured: "two users saw 1.1 ms for a read by primary key, in CloudWatch and in EXPLAIN. An example in <dsql-billing> has 3 ms for 5 rows"

cost.compute-per-row-read:
  note: Billed compute time of each row read.
  duration: 52.6us
  plausible: 10us to 200us
  inferred: "the difference between two examples in <dsql-billing>: 3 ms to read 5 rows, 8 ms to read 100"

cost.compute-per-commit:
  note: Billed compute time of a commit that writes.
  duration: 6.27ms
  plausible: 1ms to 10ms
  inferred: "fitted to two examples in <dsql-billing>: 8 ms to insert one row, 80 ms to insert 100"

cost.compute-per-row-written:
  note: Billed compute time of each row written.
  duration: 0.727ms
  plausible: 0.1ms to 1.5ms
  inferred: fitted to the same examples as cost.compute-per-commit

cost.dpu-write-share:
  note: Share of the write DPU that is billed again for each further peer region.
  share: 100%
  documented: <dsql-billing>

cost.dsql-storage-price:
  note: DSQL storage price per GB-month in each region.
  number: 0.33
  plausible: 0.33 to 0.40
  unit: USD
  documented: <dsql-prices>

cost.dsql-backup-price:
  note: Price per GB-month of a DSQL backup in AWS Backup.
  number: 0.10
  plausible: 0.02 to 0.12
  unit: USD
  inferred: not found for DSQL; this is the price of a DynamoDB backup (second hand)

cost.acu-price:
  note: Price per hour of an Aurora capacity unit (ACU).
  number: 0.12
  plausible: 0.12 to 0.156
  unit: USD
  documented: <aurora-prices>

cost.aurora-instance-price:
  note: Price per hour of each provisioned Aurora instance. With 0, an instance is billed by its processors, or by aurora.acu-range.
  number: 0
  plausible: 0 to 9.28
  unit: USD
  inferred: depends on the instance class; the import of infrastructure code sets it

cost.aurora-processor-price:
  note: Price per hour of each processor of a provisioned Aurora instance, unless cost.aurora-instance-price is set.
  number: 0.13
  plausible: 0.07 to 0.19
  unit: USD
  documented: Aurora pricing of the db.r6g classes with standard storage, us-east-1 (second hand)

cost.rds-processor-price:
  note: Price per hour of each processor of an RDS instance, unless cost.aurora-instance-price is set.
  number: 0.1125
  plausible: 0.06 to 0.15
  unit: USD
  documented: RDS for PostgreSQL pricing of the db.r6g classes, us-east-1 (second hand)

cost.proxy-price:
  note: Price of RDS Proxy per ACU-hour or vCPU-hour of its cluster. Each proxy is billed for at least 8 ACU, or 2 vCPUs of provisioned instances.
  number: 0.015
  plausible: 0.015 to 0.025
  unit: USD
  documented: RDS Proxy pricing, us-east-1 (read in quotation)

cost.acu-least:
  note: Capacity of an idle Aurora instance, if engine.capacity is unlimited.
  number: 0.5
  plausible: 0 to 2
  unit: ACU
  documented: <aurora-prices>

cost.acu-least-global:
  note: Minimum capacity of each instance in the primary region of a global database, as AWS recommends. With aurora.acu-range, it applies only if it is set.
  number: 8
  plausible: 0.5 to 8
  unit: ACU
  documented: <aurora-guide>, choosing the minimum capacity of Aurora Serverless v2

cost.acu-per-statement:
  note: Capacity used per statement, if engine.capacity is unlimited. Assumes 0.3 ms of CPU time, a quarter of a processor per ACU and 50% utilisation.
  number: 0.0024
  plausible: 0.0004 to 0.01
  unit: ACU s

cost.aurora-storage-price:
  note: Aurora storage price per GB-month in each region.
  number: 0.10
  plausible: 0.10 to 0.225
  unit: USD
  documented: <aurora-prices>

cost.aurora-backup-price:
  note: Price per GB-month of an Aurora snapshot.
  number: 0.021
  plausible: 0.021 to 0.04
  unit: USD
  documented: <aurora-prices> (read in quotation)

cost.rds-storage-price:
  note: Price per GB-month of the gp3 volume of each RDS instance.
  number: 0.115
  plausible: 0.10 to 0.15
  unit: USD
  documented: RDS for PostgreSQL pricing, us-east-1, June 2026 (second hand)

cost.rds-backup-price:
  note: Price per GB-month of RDS's incremental backups.
  number: 0.095
  plausible: 0.095 to 0.12
  unit: USD
  documented: RDS for PostgreSQL pricing, us-east-1 (second hand)

cost.aurora-io-price:
  note: Price per million 4 KiB I/Os, charged again for each region that they are replicated to.
  number: 0.20
  plausible: 0 to 0.20
  unit: USD
  documented: <aurora-prices>

cost.processor-price:
  note: Price per hour of each processor of a self-managed server or an active-active replica (the m5 classes), unless cost.instance-price is set.
  number: 0.048
  plausible: 0.024 to 0.096
  unit: USD
  documented: <ec2-prices>

cost.instance-price:
  note: Price per hour of a machine (m5.xlarge). A server or replica has this price only if it is set, or if engine.capacity is unlimited.
  number: 0.192
  plausible: 0.096 to 0.768
  unit: USD
  documented: <ec2-prices>

cost.archive-price:
  note: Price per GB-month of the backups of a database on your own machines.
  number: 0.023
  plausible: 0.01 to 0.05
  unit: USD
  inferred: uncompressed full backups in S3 Standard

cost.disk-price:
  note: Price per GB-month of a machine's disk (gp3).
  number: 0.08
  plausible: 0.08 to 0.125
  unit: USD
  documented: <ec2-prices>


# The life cycle of clusters, and the duration of each step

lifecycle.create-time:
  note: Time from cluster creation to ACTIVE or PENDING_SETUP.
  distribution: 32s
  ideal: 0ms
  plausible: 10s to 300s
  measured: <seoul>

lifecycle.peer-time:
  note: Time from peering to ACTIVE.
  distribution: 30s
  ideal: 0ms
  plausible: 10s to 300s

lifecycle.update-time:
  note: Time that a cluster spends in UPDATING. It keeps serving requests.
  distribution: 60s
  ideal: 0ms
  plausible: 10s to 600s

lifecycle.delete-time:
  note: Time to delete a cluster.
  distribution: 120s
  ideal: 0ms
  plausible: 30s to 600s
  measured: <seoul>

lifecycle.waiter-every:
  note: Interval at which an SDK waiter polls the cluster status.
  duration: 10s
  plausible: 1s to 60s
  documented: <sdk-waiter>

lifecycle.waiter-tries:
  note: Polls after which an SDK waiter gives up.
  number: 30
  plausible: 1 to 100
  documented: <sdk-waiter>

lifecycle.idle-after:
  note: Time without a connection or transaction after which a cluster becomes IDLE.
  duration: never
  or: never
  plausible: 60s to 3600s
  inferred: <no-times>

lifecycle.inactive-after:
  note: Time since its last use after which a cluster becomes INACTIVE.
  duration: never
  or: never
  plausible: 600s to 86400s
  inferred: <no-times>

lifecycle.idle-wake-time:
  note: Extra delay of the first connection to an IDLE cluster.
  distribution: 200ms
  ideal: 0ms
  plausible: 10ms to 5s

lifecycle.wake-time:
  note: Extra delay of the first connection to an INACTIVE cluster.
  distribution: 10s
  ideal: 0ms
  plausible: 1s to 60s
  inferred: <no-times>

lifecycle.refusal-time:
  note: Time until a client learns that an endpoint does not exist.
  duration: 5ms
  plausible: 1ms to 100ms


# Backups and restores of the managed services. Self-managed PostgreSQL has its own parameters

backup.every:
  note: Longest time between full backups, including a plan's start window. DSQL has none unless you create an AWS Backup plan. The default is not billed.
  duration: 24h
  or: never
  plausible: 1h to 168h
  inferred: a daily plan; Aurora makes a daily system backup (<aurora-guide>, backups)

backup.start-window:
  note: The part of backup.every by which a job can start late. Only costs use it, because the schedule is that much more frequent.
  duration: 0s
  plausible: 0h to 8h
  documented: "AWS Backup developer guide: the start window is 8 h by default, and at least 1 h"

backup.first:
  note: Start of the first backup. With 0s the run begins with a complete backup.
  duration: 0s
  plausible: 0h to 23h
  inferred: commits before the run are not simulated

backup.duration:
  note: Duration of a full backup. It contains the data committed before it started and is usable once it is complete.
  duration: 6m
  ideal: 0ms
  plausible: 1m to 4h
  measured: "250 s and 340 s for 212 kB (<dsql-drills>); 481 s for 102 MB (<seoul>)"

backup.retention:
  note: Time for which a full backup is kept.
  duration: 35d
  or: unlimited
  plausible: 24h to 365d
  inferred: set by the backup plan

backup.copy-to:
  note: Region to which every backup is copied. A database in one region can then be restored there. It must be another region of the topology.
  region: none
  or: none
  documented: "AWS Backup developer guide, Aurora DSQL backups: a copy rule in the backup plan"

backup.copy-time:
  note: Time to copy a complete backup to another region, apart from transferring the data. A multi-region DSQL restore needs the copy in both peers.
  duration: 513s
  ideal: 0ms
  plausible: 2m to 1h
  measured: "<dsql-drills>: one copy of 212 kB; assumed for Aurora"

backup.copy-bandwidth:
  note: Data transferred per second when a backup is copied to another region.
  size: 100MB
  or: unlimited
  ideal: unlimited
  plausible: 10MB to 1GB

backup.point-in-time:
  note: Enables point-in-time recovery for DSQL and the active-active architecture. Aurora always has it.
  choice: off, on
  documented: "Aurora DSQL user guide, point-in-time recovery: off by default"

backup.stop-writes:
  note: Makes the database read-only from the order of a restore until the clients use the new cluster.
  choice: off, on
  inferred: a step of the user's runbook; a restore does not affect the old cluster

backup.point-in-time-window:
  note: Age of the earliest restorable time.
  duration: 24h
  plausible: 24h to 35d
  documented: "<aurora-guide>, backups: 1 to 35 days, by default 1; Aurora DSQL user guide, point-in-time recovery: up to 35 days"

backup.point-in-time-lag:
  note: Age of the latest restorable time. DSQL has its own default. The restore of a newer point waits until that point is restorable.
  duration: 5m
  ideal: 0ms
  plausible: 0m to 10m
  documented: "<aurora-guide>, backups: typically within 5 minutes"

backup.dsql-point-in-time-lag:
  note: Age of DSQL's latest restorable time. If a scenario sets only backup.point-in-time-lag, that value applies.
  duration: 0ms
  plausible: 0m to 5m
  documented: "AWS SDK reference for DSQL, RecoveryDetails: restorable up to the current time. No measurement is known"

backup.data-size:
  note: Size of the database, for restores, backups and storage costs on every architecture. 'auto' is the rows of all tables times cost.row-size.
  size: auto
  or: auto
  plausible: 1GB to 10000GB
  inferred: only the user knows it

backup.assumed-size:
  note: Least amount of data that a restore copies if no data size is stated. It is not billed. assess sets it, so that an option restores as much as the original. 'auto' is 500GB for the replacement of a self-managed server, and otherwise nothing.
  size: auto
  or: auto
  plausible: 1GB to 10000GB
  inferred: the default of self-managed.data-size

backup.restore-time:
  note: Time to restore Aurora or the active-active architecture into a new cluster, apart from copying the data. Aurora adds aurora.instance-creation.
  distribution: lognormal(p50 4m, p99 25m)
  ideal: 0ms
  plausible: 2m to 1h
  inferred: "median fitted to <seoul>: 223 s for an Aurora cluster of 100 MB; another user reports about 32 minutes in all (github.com/fecgov/openFEC, 2020)"

backup.dsql-restore-time:
  note: Time to restore DSQL into a new cluster, apart from copying the data. If a scenario sets only backup.restore-time, that value applies.
  distribution: lognormal(p50 128s, p99 180s)
  ideal: 0ms
  plausible: 1m to 6m
  measured: "129 s for 212 kB (<dsql-drills>) and for 102 MB (<seoul>). No restore of a large cluster is published"

backup.restore-bandwidth:
  note: Data copied per second during a restore.
  size: 500MB
  or: unlimited
  ideal: unlimited
  plausible: 50MB to 5GB
  inferred: unpublished; AWS's knowledge center says that Aurora copies all data before it is available, in a time that is not linear in the size

backup.repoint:
  note: Time from a complete restore until the application uses the new cluster's endpoint.
  distribution: 5m
  ideal: 0ms
  plausible: 10s to 2h
  inferred: a configuration change and a deployment


# Monitoring: schedules, probes, metrics, alarms and operators

monitoring.every:
  note: Interval of a scheduled probe. Must be at least one minute.
  duration: 2m
  plausible: 60s to 300s
  documented: <recipe>

monitoring.lateness:
  note: Delay of a scheduled invocation. Schedules are not precise to the second.
  distribution: uniform(0s, 10s)
  ideal: 0ms
  plausible: 0s to 60s
  documented: <eventbridge>

monitoring.tries:
  note: Attempts before a probe reports the endpoint as unhealthy.
  number: 3
  plausible: 1 to 5
  documented: <recipe>

monitoring.backoff:
  note: Backoff after a probe's first attempt. It doubles after each further attempt.
  duration: 2s
  plausible: 0s to 10s
  documented: <recipe>

monitoring.probe-timeout:
  note: Timeout of one probe attempt.
  duration: 10s
  plausible: 1s to 60s

monitoring.function-timeout:
  note: Time after which the probe function is killed without storing a data point.
  duration: 60s
  or: never
  plausible: 10s to 900s
  documented: <recipe>

monitoring.period:
  note: Length of an alarm's evaluation period.
  duration: 5m
  plausible: 60s to 300s
  documented: <recipe>

monitoring.breaching:
  note: Breaching periods that trigger an alarm (M in M out of N).
  number: 2
  plausible: 1 to 5
  documented: <recipe>

monitoring.periods:
  note: Periods that an alarm evaluates (N in M out of N).
  number: 2
  plausible: 1 to 5
  documented: <recipe>

monitoring.missing:
  note: Treatment of a period without data.
  choice: missing, ignore, breaching, not-breaching
  documented: <cloudwatch>

monitoring.evaluation-every:
  note: Evaluation interval of alarms whose period is one minute or longer.
  duration: 60s
  plausible: 10s to 60s
  documented: <cloudwatch>

monitoring.fast-evaluation-every:
  note: Evaluation interval of alarms whose period is shorter than one minute.
  duration: 10s
  plausible: 10s to 60s
  documented: <cloudwatch>

monitoring.extra-periods:
  note: Older periods that an alarm searches for real data points when some of its last N periods have none. Its default applies to periods of five minutes or more.
  number: 2
  plausible: 2 to 5
  inferred: "<cloudwatch>: its examples retrieve 5 periods for N = 3; the exact range depends on the period, and is unpublished"

monitoring.extra-short-periods:
  note: The value of monitoring.extra-periods for an alarm whose period is shorter than five minutes. Its default applies unless monitoring.extra-periods is stated.
  number: 5
  plausible: 2 to 6
  inferred: "<game-day>: a 3-of-3 alarm with periods of 60 s changed once its last good data point was older than eight periods"

monitoring.metric-delay:
  note: Time until a data point is readable. Alarms evaluate periods that ended at least this long ago.
  duration: 0s
  plausible: 0s to 120s
  inferred: "<cloudwatch> states a delay, of up to two minutes, only for a newly created metric"

monitoring.notification:
  note: Time from an alarm until an operator is notified.
  distribution: uniform(1s, 30s)
  ideal: 0ms
  plausible: 1s to 300s

monitoring.reaction:
  note: Time for a notified operator to diagnose the problem, decide and act.
  distribution: lognormal(p50 5m, p99 30m)
  ideal: 0ms
  plausible: 0s to 3600s


# A cache in front of the database

cache.ttl:
  note: Lifetime of a cache entry after it is stored.
  duration: 5m
  or: never
  plausible: 1s to 3600s

cache.read-time:
  note: Time for a cache node to read all rows of a transaction.
  distribution: 0.1ms
  ideal: 0ms
  plausible: 50us to 1ms

cache.timeout:
  note: Time after which the application reads from the database instead of the cache.
  duration: 50ms
  plausible: 5ms to 1s

cache.replication-lag:
  note: Replication lag from the primary region to a secondary, excluding network time.
  distribution: lognormal(p50 200ms, p99 900ms)
  ideal: 0ms
  plausible: 50ms to 5s
  documented: "<elasticache>, Global Datastore: typically under 1 s"

cache.failover-time:
  note: Time until a replica in the same region replaces a failed cache node.
  distribution: uniform(3s, 6s)
  ideal: 0ms
  plausible: 1s to 30s
  documented: "<elasticache>, Multi-AZ: a few seconds"

cache.promotion-time:
  note: Time from the operator's action until a secondary cache accepts writes.
  distribution: 60s
  ideal: 0ms
  plausible: 30s to 300s
  documented: "AWS disaster recovery workshop: about a minute"


# The operator

operator.decision-time:
  note: Time until an operator orders a failover, a restore or a traffic switch. It counts from the fault, or from the alarm or failed health check if there is one. If set, it delays each failover or restore under faults that has no decision-time, and it replaces the defaults of compare.decision-time, monitoring.reaction, self-managed.detect and self-managed.decide.
  duration: 60s
  plausible: 10s to 4h
  inferred: the default of compare.decision-time

compare.decision-time:
  note: Time until an operator orders a failover or a restore that the scenario does not order itself. Prefer operator.decision-time.
  duration: 60s
  plausible: 10s to 4h
  inferred: assumes an operator who is on duty, is watching and has the authority to decide


# Default failure rates for `risk`. Only widely reported incidents were counted, and divided by the exposure of all zones or regions

risk.zone-outages:
  note: Outages per zone per year.
  number: 0.01
  plausible: 0.003 to 0.3
  inferred: "<incidents>: 5 in about 600 zone-years (Tokyo February 2021, Frankfurt June 2021, Virginia December 2021 and May 2026, Ohio July 2022)"

risk.zone-outage-time:
  note: Duration of a zone outage.
  distribution: lognormal(p50 6h, p99 2d)
  plausible: 20m to 2d
  inferred: "<incidents>: 3 h, 3 h, 5 h, 10 h and 20 h until most machines in the zone had recovered"

risk.region-outages:
  note: Outages per region per year, including those caused by software that all its zones share.
  number: 0.03
  plausible: 0.005 to 0.5
  inferred: "<incidents>: 5 in about 190 region-years (Virginia, Oregon and N. California December 2021, Virginia October 2025, UAE March 2026)"

risk.region-outage-time:
  note: Duration of a region outage.
  distribution: lognormal(p50 4h, p99 4d)
  plausible: 30m to 4d
  inferred: "<incidents>: 30 min, 30 min, 7 h, 15 h and more than two days"

risk.link-cuts:
  note: Network partitions per year between each pair of healthy full regions.
  number: 0.02
  plausible: 0.001 to 1
  inferred: "<incidents>: none in about 190 region-years, which gives an upper bound of 3 (rule of three)"

risk.link-cut-time:
  note: Duration of a network partition between regions.
  distribution: lognormal(p50 30m, p99 8h)
  plausible: 1m to 8h
  inferred: unpublished; based on how long regions were unreachable in December 2021

risk.settled-after:
  note: Minimum time for which a failure is simulated at least once. An outage that still persists then is assumed to last until the next change.
  duration: 5m
  plausible: 2m to 12h


# Measurement, and settings for testing the simulator

assess.restart-after:
  note: Time after which the crashed writer or leader returns in the row restart of assess.
  duration: 12s
  plausible: 1s to 5m
  inferred: a restart that ends after the failover has begun, while DNS still names the former writer

assess.slow-factor:
  note: Multiplier for the service times of the slow writer, leader or zone in the row slow of assess.
  factor: x20
  plausible: x2 to x1000
  inferred: public post-mortems of degraded disks and hosts give no common size

assess.failback-after:
  note: Time from the expected end of the recovery until the lost region returns in the row failback of assess.
  duration: 30s
  plausible: 10s to 1h
  inferred: the result depends little on it once the recovery has ended

assess.surge-factor:
  note: Multiplier for the load in the row surge of assess.
  factor: x3
  plausible: x1.5 to x10
  inferred: public post-mortems of overloads give no common size

assess.surge-for:
  note: Length of the surge in the row surge of assess.
  duration: 10s
  plausible: 1s to 10m
  inferred: long enough to fill queues and start retries

assess.long-transaction:
  note: Time for which a transaction keeps the busiest table open while its schema changes in the row migration of assess.
  duration: 60s
  plausible: 1s to 1h
  inferred: a report or an export

assess.migration-lock-timeout:
  note: The lock_timeout that your schema changes set on PostgreSQL. The row migration of assess uses it. 0 means never.
  duration: never
  or: never
  documented: PostgreSQL's lock_timeout is off by default

measure.served-within:
  note: Delay beyond the usual latency within which a response still counts as served. The default is the limit for keeping a user's flow of thought.
  duration: 1s
  plausible: 250ms to 10s
  documented: "J. Nielsen, Response times: the three important limits (1993)"

measure.served-share:
  note: Share of requests that must be served. A lasting period with a lower share is an outage.
  share: 99%
  plausible: 90% to 99.9%

measure.pass-share:
  note: Share of a failure's runs that must meet the objective for a PASS of assess, compare, decide or risk. A lower share needs fewer runs. The runs are a sample, so 95% proves a share of 85%. The confirmation of a run requires at least 95%.
  choice: 95%, 99%, 90%, 75%
  inferred: a common threshold for error-rate alarms

measure.confirm-budget:
  note: Simulated events that the further seeds of one run, comparison or point of a sweep may use to confirm a pass.
  number: 100000000
  plausible: 1000000 to 10000000000
  inferred: one to two minutes of CPU time

measure.study-seed:
  note: With 'on' and 'repeat' 1, the run is one of the seeds of a study, so no doubt about chance applies to it. assess writes this into the files of runs that passed.
  choice: off, on
  inferred: the other seeds of the study have measured chance

measure.scale-model:
  note: With 'off', assess, compare, decide and risk simulate every run at the real load. The option --full does the same.
  choice: on, off
  inferred: close calls are confirmed at the real load

measure.estimate:
  note: With 'on', run and sweep estimate their results from a sample of the load. A search for missed objectives screens its tries. The option --estimate does the same.
  choice: off, on
  inferred: a run is exact unless its user asks for an estimate

measure.estimate-budget:
  note: Simulated events that all runs of an estimate may use. A scenario that fits is simulated exactly. A larger one skips steady time, and then scales its load.
  number: 25000000
  plausible: 1000000 to 1000000000
  inferred: about half a minute of CPU time

faults.planted-bug:
  note: Deliberate protocol bug, used to verify that the safety checks detect it.
  choice: <planted-bugs>

faults.connection-failure-onset:
  note: Time from the start of a connection-failure until open connections fail. New connections are refused at once, although the first measured refusal came after 7.5 s.
  distribution: uniform(6s, 11s)
  ideal: 0ms
  plausible: 0s to 30s
  measured: "<dsql-drills>: 6.3 s and 10.7 s in two runs of the FIS action"
