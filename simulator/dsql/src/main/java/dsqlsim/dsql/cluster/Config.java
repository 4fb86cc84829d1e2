package dsqlsim.dsql.cluster;

import dsqlsim.dsql.controlplane.HealthRules;
import dsqlsim.dsql.queryprocessor.BulkCosts;
import dsqlsim.kernel.Station;
import dsqlsim.kernel.TimerSetting;
import dsqlsim.ledger.PlantedBug;
import dsqlsim.ledger.Settings;
import dsqlsim.random.Distribution;
import dsqlsim.vocabulary.ConnectionLimit;
import dsqlsim.world.Clock;

/** The constants of a run, read once from the assumption ledger. Durations are in nanoseconds. */
public final class Config {
    /** By how much clocks may be wrong without a conflict being forgotten too early, in nanoseconds. */
    private static final long CLOCKS_WRONG = 300_000_000_000L;

    private static final long IDLE_NANOS = 500_000_000L;

    public final boolean multiRegion;
    public final boolean serializable;
    private final PlantedBug bug;

    /**
     * Commit timestamps run ahead, by less than this, of the clocks by which a transaction or a read is refused as too old: a new leader
     * begins above the leases of its predecessors.
     */
    public final long ahead;

    /** The most that a leader asks for, when the ways to its replicas are slower than usual. */
    public final long longestLease;

    // router
    public final Distribution connectTime;
    public final double connectRate;
    public final double connectBurst;
    public final long connectRecoveryNanos;
    public final double maxConnections;
    public final long connectionMaxAge;

    // query processor
    public final boolean bindPerTransaction;
    final int hostsPerZone;
    final int queryProcessorCapacity;
    public final Distribution statementTime;
    public final Distribution writeTime;
    public final long readTimeout;
    public final long readGiveUp;
    public final double resendShare;
    public final double resendReserve;
    public final long commitTimeout;
    public final long commitRetryFor;
    public final Distribution busyWait;
    public final BulkCosts bulk;

    // adjudicator
    public final Distribution checkTime;
    public final Distribution voteTime;
    public final int adjudicatorCapacity;
    public final boolean autoLead;
    public final long lead;
    public final long leadMargin;
    public final long coveredBound;
    public long promiseInterval;
    public int promiseRelay;
    public final long realInterval;
    private final int realRelay;

    /** The interval between the closed timestamps of a scale model; 0 if it has the real one. */
    public final long sparseInterval;

    /** True while the leaders of a scale model close timestamps less often; see {@code SparseWatermark}. */
    public boolean sparseHeartbeats;

    public final long keepaliveInterval;
    public long electionMin;
    public long electionMax;

    /** The width of the range in which a candidate retries. It is positive for a fixed timeout, so that a split vote does not recur. */
    public final long retrySpreadNanos;

    /** The time that {@link #pace} has added to leases and election timeouts. */
    public long idleSlack;

    /** The shortest interval between keepalives that {@link #pace} has set. */
    public long idleKeepalive;

    public final Distribution electionTime;
    public final boolean electOnLease;
    public final boolean preVote;
    public final long pollInterval;
    public final long takeoverTimeout;
    public final long lease;
    public final long leaseRenewal;
    public final boolean autoPromiseTimeout;
    public final long promiseTimeout;
    public final long conflictWindow;
    /** How long, by true time, commits are remembered for conflicts: so much longer than a snapshot may be old that it changes no decision. */
    public final long conflictMemory;

    final String placement;

    // journal
    public final int quorum;
    public final Distribution persist;
    public final boolean remoteHead;
    final boolean peerConfirmation;
    public final double catchUpRate;
    public final long journalRetention;

    // crossbar and storage
    public final Distribution hop;
    public final long flush;
    public final Distribution readTime;
    public final Distribution applyTime;
    public final int storageCapacity;
    public final long retention;
    public final TimerSetting replacementTime;
    public final long replaceAfter;
    public final long snapshotAge;

    /** True if the scenario states the snapshot's age. A rebuild then replays all of it, even early in a run. */
    public final boolean statesSnapshotAge;

    public final TimerSetting splitRestoreTime;
    public final long splitSnapshotAge;

    // membership
    public final long heartbeat;
    public final long detect;
    public final Distribution membershipVoteTime;
    public final long stableTime;
    public final long refuseAfter;
    public final boolean eviction;
    public final HealthRules health;

    // limits
    final double maxRows;
    final double maxBytes;
    final long maxAge;
    final double rowSize;

    // the mechanism, broken on purpose by tests
    public final boolean fencing;
    public final boolean leaseOnPromises;
    public final boolean entrywiseAdoption;

    public Config(Settings settings, boolean multiRegion, boolean serializable) {
        this.multiRegion = multiRegion;
        this.serializable = serializable;
        bug = PlantedBug.of(settings.text("faults.planted-bug"));
        connectTime = settings.distribution("router.connect-time");
        connectRate = settings.number("router.connect-rate");
        connectBurst = settings.number("router.connect-burst");
        connectRecoveryNanos =
                settings.overridden(ConnectionLimit.RECOVERY) ? settings.nanos(ConnectionLimit.RECOVERY) : 0;
        maxConnections = settings.number("router.max-connections");
        connectionMaxAge = settings.nanos("router.connection-max-age");
        bindPerTransaction = settings.text("query-processor.binding").equals("transaction");
        hostsPerZone = (int) settings.number("query-processor.hosts");
        queryProcessorCapacity = servers(settings.number("query-processor.capacity"));
        statementTime = settings.distribution("query-processor.statement-time");
        writeTime = settings.distribution("query-processor.write-time");
        readTimeout = settings.nanos("query-processor.read-timeout");
        readGiveUp = settings.nanos("query-processor.read-give-up");
        resendShare = settings.number("query-processor.resend-share");
        resendReserve = settings.number("query-processor.resend-reserve");
        commitTimeout = settings.nanos("query-processor.commit-timeout");
        commitRetryFor = settings.nanos("query-processor.commit-retry-for");
        busyWait = settings.distribution("query-processor.busy-wait");
        bulk = new BulkCosts(settings);
        checkTime = settings.distribution("adjudicator.check-time");
        voteTime = settings.distribution("adjudicator.vote-time");
        adjudicatorCapacity = servers(settings.number("adjudicator.capacity"));
        autoLead = settings.text("adjudicator.lead").equals("auto");
        lead = autoLead ? 0 : settings.nanos("adjudicator.lead");
        leadMargin = settings.nanos("adjudicator.lead-margin");
        coveredBound = settings.nanos("adjudicator.covered-bound");
        sparseHeartbeats = settings.scale().heartbeatNanos() > 0;
        realInterval = settings.nanos("adjudicator.promise-interval");
        realRelay = realInterval == 0 ? 1 : (int) settings.number("adjudicator.promise-relay");
        promiseInterval = Math.max(settings.scale().heartbeatNanos(), realInterval);
        promiseRelay = sparseHeartbeats ? 1 : realRelay;
        sparseInterval = sparseHeartbeats ? promiseInterval : 0;
        keepaliveInterval = settings.nanos("adjudicator.keepalive-interval");
        electionMin = settings.range("adjudicator.election-timeout")[0];
        electionMax = settings.range("adjudicator.election-timeout")[1];
        retrySpreadNanos = Math.max(electionMax - electionMin, electionMax / 4);
        electionTime = settings.distribution("adjudicator.election-time");
        electOnLease = settings.text("adjudicator.election-trigger").equals("lease");
        preVote = settings.on("adjudicator.pre-vote");
        pollInterval = settings.nanos("adjudicator.poll-interval");
        takeoverTimeout = settings.nanos("adjudicator.takeover-timeout");
        lease = settings.nanos("adjudicator.lease");
        longestLease = lease > Long.MAX_VALUE / 2 ? Long.MAX_VALUE : 2 * lease;
        ahead = Clock.APART_NANOS + (lease == Long.MAX_VALUE ? 0 : longestLease);
        leaseRenewal = settings.nanos("adjudicator.lease-renewal");
        autoPromiseTimeout = settings.text("adjudicator.promise-timeout").equals("auto");
        promiseTimeout = autoPromiseTimeout ? 0 : settings.nanos("adjudicator.promise-timeout");
        conflictWindow = settings.nanos("adjudicator.conflict-window");
        conflictMemory = 2 * conflictWindow + CLOCKS_WRONG;
        placement = settings.text("adjudicator.leader-placement");
        quorum = (int) settings.number("journal.quorum");
        persist = settings.distribution("journal.persist");
        remoteHead = settings.text("journal.head").equals("remote");
        peerConfirmation = multiRegion && settings.on("journal.peer-confirmation");
        catchUpRate = settings.number("journal.catch-up-rate");
        journalRetention = settings.nanos("journal.retention");
        flush = settings.nanos("crossbar.flush");
        hop = settings.distribution("crossbar.hop");
        readTime = settings.distribution("storage.read-time");
        applyTime = settings.distribution("storage.apply-time");
        storageCapacity = servers(settings.number("storage.capacity"));
        retention = settings.nanos("storage.retention");
        replaceAfter = settings.nanos("storage.replace-after");
        replacementTime = settings.timer("storage.replacement-time");
        snapshotAge = settings.nanos("storage.snapshot-age");
        statesSnapshotAge = settings.stated("storage.snapshot-age");
        splitRestoreTime = settings.timer("storage.split-restore-time");
        splitSnapshotAge = settings.nanos("storage.split-snapshot-age");
        heartbeat = settings.nanos("membership.heartbeat");
        detect = settings.nanos("membership.detect");
        membershipVoteTime = settings.distribution("membership.vote-time");
        stableTime = settings.nanos("membership.stable-time");
        refuseAfter = settings.nanos("control-plane.refuse-after");
        eviction = settings.text("membership.eviction").equals("on");
        health = HealthRules.of(settings);
        maxRows = settings.number("limits.rows");
        maxBytes = settings.number("limits.bytes");
        maxAge = settings.nanos("limits.transaction-age");
        rowSize = settings.number("limits.row-size");
        fencing = settings.text("adjudicator.fencing").equals("on")
                && !bug(PlantedBug.NO_FENCING)
                && !bug(PlantedBug.TWO_WRITERS);
        leaseOnPromises = settings.text("adjudicator.lease-on-promises").equals("on");
        entrywiseAdoption = settings.text("journal.adoption").equals("entrywise") || bug(PlantedBug.ENTRYWISE_ADOPTION);
    }

    /** Takes one step towards a scale model's heartbeats, or the real ones. Readers rely on the real ones only after they have resumed. */
    public void thinHeartbeats(boolean thin) {
        if (sparseInterval > 0) {
            sparseHeartbeats = thin || promiseInterval == sparseInterval;
            promiseInterval = thin ? sparseInterval : realInterval;
            promiseRelay = thin ? 1 : realRelay;
        }
    }

    /** Takes one step towards rare keepalives, or back. Timeouts grow first and shrink last, so that no leader is suspected. */
    public void pace(boolean slow) {
        if (electOnLease || Math.max(keepaliveInterval, leaseRenewal) > IDLE_NANOS / 2) {
            return;
        }
        long slack = slow || idleKeepalive > 0 ? Math.min(IDLE_NANOS, detect / 6) : 0;
        idleKeepalive = slow ? idleSlack : 0;
        electionMin += slack - idleSlack;
        electionMax += slack - idleSlack;
        idleSlack = slack;
    }

    public boolean bug(PlantedBug which) {
        return bug == which;
    }

    /** Whether a transaction writes more rows or bytes, or is older, than is allowed. */
    public boolean exceedsLimits(int writes, long age) {
        return writes > maxRows || writes * rowSize > maxBytes || maxAge < Long.MAX_VALUE && age > maxAge;
    }

    /** A continuous promise: leaders promise whenever somebody takes a start timestamp. */
    public boolean continuousPromises() {
        return promiseInterval == 0;
    }

    private static int servers(double number) {
        return number >= 1_000_000 ? Station.UNLIMITED : (int) number;
    }
}
