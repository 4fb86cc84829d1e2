package dsqlsim.alternative.aurora;

import dsqlsim.alternative.aurora.ClusterMessages.Beat;
import dsqlsim.alternative.aurora.Volume.Epochs;
import dsqlsim.alternative.locking.Instance;
import dsqlsim.alternative.locking.Redo;
import dsqlsim.alternative.locking.SqlMessages.SqlReply;
import dsqlsim.alternative.locking.SqlSession;
import dsqlsim.architecture.ClientMessages.ClientRequest;
import dsqlsim.architecture.Connection;
import dsqlsim.invariant.Invariant;
import dsqlsim.kernel.Occurrences;
import dsqlsim.kernel.TimerLane;
import dsqlsim.kernel.TimerSetting;
import dsqlsim.ledger.AcuRange;
import dsqlsim.random.Randomness;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.OpenWaits;
import dsqlsim.txn.Outcome;
import dsqlsim.txn.WaitKind;
import dsqlsim.vocabulary.EventSubjects;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.world.Message;
import dsqlsim.world.Timer;
import dsqlsim.world.World;
import java.util.ArrayDeque;
import java.util.Arrays;

/** An instance of a cluster: it writes, or reads what another writes, from the storage that all instances of its region share. */
final class DbInstance extends Instance implements LogWriter.Owner {
    /** The states of an instance. */
    enum InstanceState {
        /** Not created yet. */
        ABSENT,
        READER,
        /** On its way to be the writer. */
        RECOVERING,
        WRITER
    }

    /** Under which epoch a volume that has not been written to yet is opened. */
    private static final long REFUSED_STEP = 1;

    final AuroraCluster cluster;
    private final Occurrences occurrences = new Occurrences();
    /** The lowest is promoted first. */
    final int tier;

    final int capacity;

    /** Null if the instance has a fixed size. */
    final ServerlessCapacity serverless;

    private final AuroraConfig aurora;
    private final LogWriter log;
    private final Readers readers;
    private final ReaderQuorum readerQuorum;
    /** The commits that this instance has appended and not yet installed. Only the measures use them. */
    private final ArrayDeque<Redo> unconfirmed = new ArrayDeque<>();

    private final Forwarding forwarding;
    private final TimerLane forwardedLane;
    private final Timer beat;
    private final Timer boot;
    private String bootSetting;
    private InstanceState state;
    /** The epoch that it wrote under last; 0 if it never did. */
    private long epoch;

    /** The last commit that it knows of as the writer: one that has been superseded shows what was when it was not. */
    private long latest;

    private boolean acknowledged;
    private boolean ordered;
    private boolean closed;
    private boolean restartsAsReader;
    private Runnable whenDrained;

    /** True from the order of a reboot until the process starts again. */
    private boolean rebooting;

    private boolean crashedAsWriter;

    /** The time at which a writer that is still restarting after a crash stops its heartbeats. */
    private long graceEndsAtNanos = Long.MAX_VALUE;

    DbInstance(
            World world,
            AuroraCluster cluster,
            String role,
            String name,
            int zone,
            int tier,
            int capacity,
            InstanceState state) {
        super(world, cluster.config.engine, role, name, cluster.region, zone, capacity);
        this.cluster = cluster;
        this.aurora = cluster.config;
        this.tier = tier;
        this.capacity = capacity;
        this.state = state;
        serverless = aurora.serverless == null ? null : new ServerlessCapacity(aurora.serverless);
        rows = cluster.volume.rows;
        log = new LogWriter(world, aurora, cluster.volume, this, this, 0);
        readers = new Readers(this);
        readerQuorum = new ReaderQuorum(this);
        forwarding = new Forwarding(this);
        forwardedLane = lane(aurora.forwardingIdle);
        beat = new Timer(this, AuroraKinds.TIMER, this::beat);
        boot = new Timer(this, AuroraKinds.TIMER, this::booted);
    }

    InstanceState state() {
        return state;
    }

    /** Returns the time at which a start or promotion completes, or {@code Long.MAX_VALUE} if none is in progress. */
    long bootsAtNanos() {
        return boot.dueNanos();
    }

    /** Returns the setting that timed the last start or promotion. */
    String bootSetting() {
        return bootSetting;
    }

    private void boot(TimerSetting length, long key) {
        bootSetting = length.id();
        boot.set(cluster.control.startsRestored() ? 0 : world.timers().start(length, key));
    }

    long epoch() {
        return epoch;
    }

    AuroraConfig aurora() {
        return aurora;
    }

    World world() {
        return world;
    }

    Readers readers() {
        return readers;
    }

    ReaderQuorum readerQuorum() {
        return readerQuorum;
    }

    Forwarding forwarding() {
        return forwarding;
    }

    // ---- life

    /** Is the writer from the start. */
    void writeFromStart() {
        state = InstanceState.WRITER;
        lead(Epochs.FIRST.epoch());
        log.begin(Epochs.FIRST, 0);
    }

    void begin() {
        if (state != InstanceState.ABSENT) {
            beat.set(Randomness.below(draw(22, 0), aurora.heartbeat));
        }
    }

    @Override
    public boolean isSpare() {
        return state == InstanceState.ABSENT;
    }

    /** Returns true from a writer's crash until its restart, even if a failover has demoted it. */
    boolean isCrashedWriter() {
        return crashedAsWriter && !up();
    }

    /** Exists from now on, as a reader. */
    void create() {
        state = InstanceState.READER;
        readers.catchUp();
        world.observer().happened(EventTypes.INSTANCE_CREATED, id, -1, -1, world.now());
        beat();
    }

    private void beat() {
        if (world.now() >= graceEndsAtNanos) {
            return;
        }
        if (world.connects(this, cluster.control) && !isCutOffFromStorage()) {
            send(cluster.control, new Beat(this, state, epoch));
        }
        beat.set(aurora.heartbeat);
    }

    /** True if a partition denies this instance a write quorum that another running instance has. */
    private boolean isCutOffFromStorage() {
        return world.hasActiveFault()
                && !connectsToQuorum()
                && cluster.instances.stream()
                        .anyMatch(each -> each.up() && each.state != InstanceState.ABSENT && each.connectsToQuorum());
    }

    private boolean connectsToQuorum() {
        return Arrays.stream(cluster.volume.copies)
                        .filter(each -> world.connects(this, each))
                        .count()
                >= AuroraConfig.WRITE_QUORUM;
    }

    /** The control plane makes it the writer under an epoch, or a higher one. */
    void onOrder(long under) {
        if (state == InstanceState.WRITER || ordered) {
            return;
        }
        state = InstanceState.RECOVERING;
        ordered = true;
        epoch = under;
        dropAll();
        Invariant.check(!hasRowLocks(), "a promoted instance must hold no row lock");
        boot(aurora.promotionTime, draw(20, under));
    }

    /** The process runs; a writer takes its volume over, again if it was its own. */
    private void booted() {
        graceEndsAtNanos = Long.MAX_VALUE;
        if (state == InstanceState.RECOVERING) {
            log.claim(epoch);
        } else {
            readers.catchUp();
            if (restartsAsReader) {
                world.observer().happened(EventTypes.READER_RESTARTED, id, -1, -1, world.now());
            }
        }
        restartsAsReader = false;
        beat();
    }

    @Override
    public void opened(Epochs epochs, long adopted) {
        rows = cluster.volume.rows;
        for (long lsn = cluster.volume.installed() + 1; lsn <= adopted; lsn++) {
            Redo redo = cluster.volume.log.get(lsn);
            redo.orphan();
            install(redo);
        }
        if (cluster.global != null) {
            cluster.global.opened(cluster, adopted);
        }
        lastLsn = adopted;
        latest = cluster.volume.visible();
        lastTimestamp = Math.max(lastTimestamp, latest);
        if (!ordered) {
            world.observer().happened(EventTypes.RESTARTED, id, 0, epochs.epoch(), world.now());
        }
        ordered = false;
        closed = cluster.control.closing().underWay();
        state = InstanceState.WRITER;
        lead(epochs.epoch());
        readers.announce();
        cluster.writerStarted();
        beat();
    }

    private void lead(long under) {
        epoch = under;
        acknowledged = false;
        world.observer().leads(0, id, under, world.now());
        world.observer().happened(EventTypes.LEADER_ELECTED, id, 0, under, world.now());
    }

    @Override
    public void fenced(long higher) {
        if (ordered) {
            epoch = higher + REFUSED_STEP;
            log.claim(epoch);
        } else {
            stepDown();
        }
    }

    /** Another writes: whoever is connected has to find it. */
    void stepDown() {
        boolean wasWriter = state == InstanceState.WRITER;
        if (aurora.silentOldPrimary) {
            state = InstanceState.READER;
            loseSessions();
        }
        stopWriting();
        readers.catchUp();
        if (wasWriter && aurora.restartsOnDemotion) {
            beat.cancel();
            bootSetting = aurora.demotionTime.id(); // No recovery phase waits for this restart.
            boot.set(aurora.demotionTime.length().sample(occurrences.next(randomKey, 21)));
        }
        world.observer().happened(EventTypes.WRITER_STEPPED_DOWN, id, 0, epoch, world.now());
    }

    /** Restarts a running reader. Its heartbeats go on, so that it remains a candidate for promotion. */
    void restartReader() {
        if (up() && state == InstanceState.READER && !boot.isSet()) {
            disconnectClients();
            restartsAsReader = true;
            boot(aurora.restartTime, occurrences.next(randomKey, 21));
        }
    }

    private void stopLog() {
        log.stop();
        readerQuorum.clear();
        unconfirmed.forEach(each -> WaitKind.QUORUM.interrupt(world.observer(), region, each.appendedAt, world.now()));
        unconfirmed.clear();
    }

    private void stopWriting() {
        stopLog();
        abandonTransactions();
        state = InstanceState.READER;
        ordered = false;
        graceEndsAtNanos = Long.MAX_VALUE;
        if (cluster.global != null) {
            cluster.global.rpo.forget(this);
        }
    }

    /** An RDS host answers only while it is the primary, or is becoming it. An ordered reboot closes its connections. */
    @Override
    public boolean isSilent() {
        if (!aurora.silentOldPrimary || !up()) {
            return super.isSilent() || (aurora.silentOldPrimary && !rebooting);
        }
        return state == InstanceState.READER
                || (state == InstanceState.RECOVERING && !ordered && cluster.control.writer() != this);
    }

    @Override
    protected boolean ignoresConnections() {
        return cluster.ignoresConnections || super.ignoresConnections();
    }

    void announceReboot() {
        rebooting = up();
    }

    @Override
    protected void onCrash() {
        crashedAsWriter = state == InstanceState.WRITER || state == InstanceState.RECOVERING;
        if (state == InstanceState.WRITER) {
            world.observer().happened(EventTypes.LEADER_LOST, id, 0, epoch, world.now());
        }
        super.onCrash();
        if (serverless != null) {
            serverless.clear(world.now());
        }
        stopLog();
        readers.clear();
        whenDrained = null;
        ordered = false;
        if (cluster.global != null) {
            cluster.global.rpo.forget(this);
        }
    }

    @Override
    protected void onRestart() {
        if (state == InstanceState.ABSENT) {
            return;
        }
        if (!cluster.readersServe() && cluster.control.promotesOtherThan(this)) {
            state = InstanceState.READER; // RDS completes a failover even if the old primary returns.
        }
        boolean wrote = state == InstanceState.WRITER || state == InstanceState.RECOVERING;
        if (wrote) {
            state = InstanceState.RECOVERING;
        }
        super.onRestart();
        if (wrote) {
            epoch++;
            // The host reports the restart, so the control plane does not fail over at once.
            graceEndsAtNanos = rebooting || aurora.restartGrace == Long.MAX_VALUE
                    ? Long.MAX_VALUE
                    : world.now() + aurora.restartGrace;
            beat();
        }
        restartsAsReader |= rebooting && state == InstanceState.READER;
        TimerSetting afterCrash = wrote ? aurora.recoveryTime : aurora.restartTime;
        boot(rebooting ? aurora.rebootTime : afterCrash, occurrences.next(randomKey, 21));
        rebooting = false;
    }

    // ---- a switchover

    /** Takes no new transactions that write, logs a marker behind those under way, and says at which place it is durable. */
    void close(Runnable durable) {
        closed = true;
        whenDrained = durable;
        log(0, new int[0], null);
    }

    /** Another region writes from now on: what this one wrote past the promotion is nobody's. */
    void retire() {
        stopWriting();
        if (up()) {
            boot.cancel();
            beat();
        }
    }

    /** Its region's storage has been copied from elsewhere. */
    void reread() {
        rows = cluster.volume.rows;
        readers.restart(cluster.volume.installed(), cluster.volume.visible());
    }

    /** Takes writes again, as before. */
    void reopen() {
        closed = false;
        whenDrained = null;
    }

    // ---- maintenance

    /** Ends every connection. A commit in flight goes on and keeps its locks. */
    void disconnectClients() {
        while (!sessions().isEmpty()) {
            drop(sessions().get(sessions().size() - 1));
        }
    }

    /** True if every commit that this writer has logged is durable and visible. */
    boolean drained() {
        return lastLsn == cluster.volume.installed();
    }

    // ---- what the engine asks

    @Override
    protected long throttled(long doneNanos, double cpuNanos) {
        if (serverless == null) {
            return doneNanos;
        }
        long now = world.now();
        long allowedNanos = serverless.admit(now, cpuNanos);
        if (allowedNanos > doneNanos) {
            world.observer()
                    .queued(
                            serverless.canGrow() ? queueName(EventSubjects.GROWING_INSTANCE) : queueName(),
                            allowedNanos - now,
                            now);
        }
        for (DbInstance each : cluster.instances) {
            if (state == InstanceState.WRITER
                    && each.state == InstanceState.READER
                    && AcuRange.followsWriter(each.tier)) {
                each.serverless.follow(now, serverless);
            }
        }
        return Math.max(doneNanos, allowedNanos);
    }

    @Override
    protected String queueName() {
        return queueName(state == InstanceState.WRITER ? "writer" : "reader");
    }

    @Override
    protected boolean accepts() {
        boolean ready = state == InstanceState.WRITER
                ? !isStopped()
                : state == InstanceState.READER && !boot.pending() && cluster.readersServe();
        return up() && ready && cluster.serves();
    }

    /** True if this writer has finished its commits for another region's takeover, and serves no reads either. */
    private boolean isStopped() {
        return closed && whenDrained == null && aurora.stopsOnRoleChange;
    }

    @Override
    protected boolean writes() {
        return state == InstanceState.WRITER && !closed;
    }

    @Override
    protected boolean writesFor(SqlSession session) {
        return writes() && !reachedOldBlue(session);
    }

    private boolean reachedOldBlue(SqlSession session) {
        return cluster.control.endpoints().reachedOldBlue(session.connection);
    }

    @Override
    protected void turnAway(SqlSession session) {
        if (state == InstanceState.WRITER && !reachedOldBlue(session)) {
            session.reject(Outcome.FAILED_UNAVAILABLE);
        } else if (aurora.wrapper) {
            refuseWrite(session, false); // The driver reconnects, whatever the pool would do.
        } else {
            super.turnAway(session);
        }
    }

    @Override
    protected Outcome refusal(Attempt attempt) {
        return writes() ? null : Outcome.FAILED_UNAVAILABLE;
    }

    @Override
    protected long snapshot(SqlSession session) {
        return state == InstanceState.WRITER ? latest : readers.snapshot(session);
    }

    @Override
    protected boolean readable(SqlSession session) {
        return readers.readable(session) && forwarding.readable(session);
    }

    @Override
    protected int journal() {
        return cluster.volume.timeline();
    }

    @Override
    protected void append(Redo redo) {
        unconfirmed.add(redo);
        log.append(redo);
    }

    @Override
    public void durable(Redo redo) {
        if (redo.lsn <= cluster.volume.installed()) {
            // It slept, and its successor has found the record: who waited for it here learns nothing.
            return;
        }
        boolean held = cluster.global == null ? readerQuorum.holds(redo) : cluster.global.rpo.holds(this, redo);
        if (!held) {
            install(redo);
        }
    }

    @Override
    public void reportWaits(OpenWaits waits) {
        super.reportWaits(waits);

        unconfirmed.forEach(each -> waits.inDatabase(WaitKind.QUORUM, region, each.appendedAt));
    }

    /** A commit that was held back is let go. */
    void release(Redo redo) {
        install(redo);
    }

    @Override
    protected void installed(Redo redo) {
        unconfirmed.remove(redo);
        cluster.volume.installed(redo);
        cluster.maintenance.committed(cluster, redo);
        latest = redo.timestamp;
        if (state != InstanceState.WRITER) {
            return;
        }
        if (readerQuorum.isMissing()) {
            world.observer().broke("a-reader-acknowledges-each-commit", name, -1, -1, world.now());
        }
        world.observer().commitWaited(0, world.now() - redo.appendedAt, 0, world.now());
        if (!acknowledged) {
            acknowledged = true;
            world.observer().acknowledged(0, epoch, world.now());
        }
        readers.stream(redo);
        if (cluster.server != null) {
            cluster.server.offer(redo, this);
        } else {
            cluster.volume.log.trim(redo.lsn);
        }
        if (redo.rows.length == 0 && whenDrained != null) {
            Runnable then = whenDrained;
            whenDrained = null;
            then.run();
            if (isStopped()) {
                disconnectClients();
            }
        }
    }

    @Override
    protected long silence(Connection connection) {
        return aurora.monitorsHosts ? connection.monitoredSilenceLimit(aurora.driverDetect) : super.silence(connection);
    }

    @Override
    protected boolean divert(SqlSession session, Attempt attempt, ClientRequest what, int statement) {
        return forwarding.divert(session, attempt, what, statement);
    }

    @Override
    protected TimerLane keepAlive(SqlSession session) {
        return session.origin == null ? super.keepAlive(session) : forwardedLane;
    }

    @Override
    protected String keepAliveSetting(SqlSession session) {
        return session.origin == null ? super.keepAliveSetting(session) : "aurora-global.forwarding-idle";
    }

    @Override
    protected void ended(SqlSession session) {
        forwarding.onEnded(session);
    }

    @Override
    protected void forwarded(SqlSession session, SqlReply reply) {
        forwarding.onReply(session, reply);
    }

    @Override
    protected void forwardBroke(SqlSession session, SqlSession remote) {
        forwarding.onBroken(session, remote);
    }

    <N extends dsqlsim.world.Node> void tell(N to, Message<N> message, long departAt) {
        world.send(this, to, message, departAt);
    }

    void answer(SqlReply reply, SqlSession session) {
        send(reply, session.peer, 0);
    }

    /** Takes a session in that another instance forwards; null if it does not. */
    SqlSession acceptFrom(SqlSession origin, DbInstance from) {
        long forwarded = sessions().stream()
                .filter(each -> each.origin != null && !each.origin.over())
                .count();
        if (!cluster.control.endpoints().forwarding.admitsSession(forwarded)) {
            return null;
        }
        return accept(origin.connection, from, origin);
    }

    long drawOf(long purpose, long identity) {
        return draw(purpose, identity);
    }
}
