package dsqlsim.alternative.locking;

import dsqlsim.alternative.locking.SqlMessages.ConnectionBroken;
import dsqlsim.alternative.locking.SqlMessages.SqlReply;
import dsqlsim.architecture.ClientMessages.ClientRequest;
import dsqlsim.architecture.Connection;
import dsqlsim.architecture.DeadConnection;
import dsqlsim.kernel.Event;
import dsqlsim.kernel.Simulation;
import dsqlsim.kernel.Station;
import dsqlsim.kernel.TimerLane;
import dsqlsim.kernel.TimerLog;
import dsqlsim.random.Distribution;
import dsqlsim.random.Randomness;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Observer;
import dsqlsim.txn.OpenWaits;
import dsqlsim.txn.OrphanedLocks;
import dsqlsim.txn.Outcome;
import dsqlsim.txn.RowVersions;
import dsqlsim.txn.Version;
import dsqlsim.vocabulary.EventSubjects;
import dsqlsim.world.ForgottenConnections;
import dsqlsim.world.LockingDatabase;
import dsqlsim.world.LockingDatabase.LockingDdl;
import dsqlsim.world.Message;
import dsqlsim.world.Node;
import dsqlsim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A database process: sessions, row locks and versions in one memory. Where its log goes, when it may write and what its readers
 * see is the design's.
 */
public abstract class Instance extends Node implements LockingDatabase {
    public final EngineConfig config;
    final RowLocks locks = new RowLocks();
    final TableLocks tableLocks = new TableLocks(this);
    final AbandonedSessions abandoned = new AbandonedSessions(this);
    final CutOffLocks cutOffLocks = new CutOffLocks(this);
    final ReadDependencies dependencies;
    final TimerLane deadlockLane;
    /** Null where statements wait for locks for ever. */
    final TimerLane lockLane;

    private final TimerLane keepAliveLane;

    /** The committed rows, as far as this database has them; designs may share and replace them. */
    protected RowVersions rows = new RowVersions();
    /** The last place given in the log. */
    protected long lastLsn;
    /** The last commit timestamp given. */
    protected long lastTimestamp;

    private final Station processors;
    private final CpuShares cpuShares = new CpuShares();
    private final List<SqlSession> sessions = new ArrayList<>();
    /** Connections whose clients do not know yet that power was lost. */
    private final ForgottenConnections forgotten = new ForgottenConnections(world, this);

    protected Instance(World world, EngineConfig config, String role, String name, int region, int zone, int capacity) {
        super(world, role, name, region, zone, -1);
        this.config = config;
        this.dependencies = new ReadDependencies(config.bug);
        this.processors = new Station(capacity);
        deadlockLane = lane(config.deadlockTimeout);
        lockLane = lane(config.lockTimeout);
        keepAliveLane = lane(config.keepAlive);
    }

    /** A lane for timers of a length; null where they never run. */
    protected final TimerLane lane(long nanos) {
        return nanos == 0 || nanos == Long.MAX_VALUE ? null : new TimerLane(world.simulation(), nanos);
    }

    // ---- what a design decides

    /** True if it takes connections and begins transactions. */
    protected abstract boolean accepts();

    /** True if it may run transactions that write. */
    protected abstract boolean writes();

    /** True if a session may run transactions that write. */
    protected boolean writesFor(SqlSession session) {
        return writes();
    }

    /** Everything committed up to this timestamp is seen by a statement of the session that begins now, and nothing else. */
    protected abstract long snapshot(SqlSession session);

    /** The number of the log that its commits are recorded in. */
    protected abstract int journal();

    /** Writes a commit to the log; {@link #install} is to be called when it is durable, in the order of the log. */
    protected abstract void append(Redo redo);

    /** The commit timestamp of a transaction that is about to be logged: above all before. */
    protected long nextTimestamp() {
        return Math.max(world.now(), lastTimestamp + 1);
    }

    /** True if a statement may read now; if not, the design calls {@link SqlSession#execute} when it may. */
    protected boolean readable(SqlSession session) {
        return true;
    }

    /** Takes what a client asks for itself, instead of its session. */
    protected boolean divert(SqlSession session, Attempt attempt, ClientRequest what, int statement) {
        return false;
    }

    /** A session wants to write where nobody may: its client should look elsewhere. */
    protected void turnAway(SqlSession session) {
        refuseWrite(session, session.connection.keptWhenReadOnly);
    }

    /** Answers a write with SQLSTATE 25006. The connection ends unless the client keeps it. */
    protected final void refuseWrite(SqlSession session, boolean kept) {
        if (kept && session.origin == null) {
            session.beginReadOnly();
        } else {
            session.attempt().refusedAsReadOnly = session.origin == null;
            drop(session);
        }
    }

    /** Why a commit is refused; null if it is not. */
    protected Outcome refusal(Attempt attempt) {
        return null;
    }

    /** How long a session's silent client keeps its locks before it is looked after; null for ever. */
    protected TimerLane keepAlive(SqlSession session) {
        return keepAliveLane;
    }

    /** Returns the parameter that sets the length of {@link #keepAlive}. */
    protected String keepAliveSetting(SqlSession session) {
        return config.keepAliveSetting;
    }

    /** A session has ended without a request of its client. */
    protected void ended(SqlSession session) {}

    @Override
    public final List<OrphanedLocks> orphanedLocks() {
        if (!up() || paused()) {
            return List.of();
        }
        List<OrphanedLocks> all = new ArrayList<>();
        sessions.stream().filter(SqlSession::holdsOrphanedLocks).forEach(each -> all.add(each.orphanedLocks()));
        // The locks of an instance that no client reaches block nobody.
        if (sessions.stream().anyMatch(each -> hears(each.peer))) {
            all.addAll(cutOffLocks.all());
        }
        return all;
    }

    /** Returns true if a peer runs, and messages pass in both directions. */
    final boolean hears(Node peer) {
        return reaches(peer) && !peer.paused() && world.reachable(peer, this);
    }

    /** Logs the time for which a dead client's session has kept its locks. That session ends now. */
    final void logOrphanedLocks(SqlSession session) {
        long now = world.now();
        long since = now - keepAlive(session).lengthNanos();
        world.timers().waited(keepAliveSetting(session), "a dead client's lock", TimerLog.REQUEST, since, now);
    }

    /** A commit has been installed. */
    protected void installed(Redo redo) {}

    /** How long a client takes to find out that this machine is gone, when nobody is left to tell it. */
    protected long silence(Connection connection) {
        return connection.silenceLimit(world.connectionTimeout());
    }

    /** Has something happen when a client gives up waiting for this database. */
    final void afterSilence(Connection connection, Event then) {
        world.simulation().after(silence(connection), then);
    }

    /** An answer to what a session of this database had forwarded. */
    protected void forwarded(SqlSession session, SqlReply reply) {}

    /** Tells that a session to which one of this database had forwarded is lost, and its answers with it. */
    protected void forwardBroke(SqlSession session, SqlSession remote) {}

    @Override
    public final Optional<Runnable> migrate(LockingDdl migration) {
        return up() && accepts() && writes() ? Optional.of(tableLocks.migrate(migration)) : Optional.empty();
    }

    // ---- commits

    /** Logs the transaction of a session. */
    Redo log(SqlSession session) {
        Attempt attempt = session.attempt();
        int[] all = attempt.plan.rows;
        int[] written = new int[all.length - attempt.plan.reads];
        System.arraycopy(all, attempt.plan.reads, written, 0, written.length);
        Redo redo = redo(attempt.id, written, session);
        redo.exclusiveFrom = attempt.plan.exclusiveFrom - attempt.plan.reads;
        redo.newFrom = attempt.plan.newFrom - attempt.plan.reads;
        append(redo);
        return redo;
    }

    /** Logs a commit; {@code session} is null for one that nobody waits for. */
    protected final Redo log(long attempt, int[] written, SqlSession session) {
        Redo redo = redo(attempt, written, session);
        append(redo);
        return redo;
    }

    private Redo redo(long attempt, int[] written, SqlSession session) {
        lastTimestamp = nextTimestamp();
        return new Redo(++lastLsn, lastTimestamp, attempt, written, world.now(), session);
    }

    /** A commit is durable: from now on everybody may see it, and whoever waits for its locks goes on. */
    protected final void install(Redo redo) {
        redo.durableAt = world.now();
        write(redo);
        SqlSession session = redo.session;
        redo.session = null;
        installed(redo);
        if (session != null) {
            session.committed(redo);
        }
    }

    /** Makes the versions of a commit, and puts them into the rows. */
    protected final void write(Redo redo) {
        Version[] versions = new Version[redo.newFrom];
        for (int i = 0; i < versions.length; i++) {
            int row = redo.rows[i];
            versions[i] = i < redo.exclusiveFrom
                    ? new Version(redo.timestamp, redo.attempt, rows.newest(row))
                    : Version.exclusive(redo.timestamp, redo.attempt, rows.newest(row));
            rows.add(row, versions[i], world.now() - config.retention);
        }
        redo.versions = versions;
    }

    // ---- sessions

    /** Reports the unfinished waits of this instance. This is not meant for users. */
    public void reportWaits(OpenWaits waits) {
        sessions.forEach(each -> each.reportWaits(waits));
    }

    /** Takes a connection in; null if it does not. */
    protected final SqlSession accept(Connection connection, Node peer, SqlSession origin) {
        world.quotas().noteConnections(sessions.size() + 1.0, config.maxConnections);
        if (!accepts() || sessions.size() >= config.maxConnections) {
            return null;
        }
        if (sessions.size() + abandoned.count() >= config.maxConnections) {
            world.quotas().addOmittedRefusals(abandoned.noteRefusal());
        }
        SqlSession session = new SqlSession(this, connection, peer, origin);
        sessions.add(session);
        return session;
    }

    void forget(SqlSession session) {
        sessions.remove(session);
    }

    /** Ends a connection from this side: its client is told, and connects anew. */
    protected final void drop(SqlSession session) {
        sessions.remove(session);
        end(session);
    }

    /**
     * Ends a connection that a partition has broken. A client with a time limit of its own goes on waiting.
     *
     * @param noticed true if the server's keep-alive has found the break. Otherwise the server still holds the session's locks.
     */
    final void cutOff(SqlSession session, boolean noticed) {
        session.connection.silent = true;
        sessions.remove(session);
        if (!session.commits() && (noticed || !cutOffLocks.keep(session))) {
            session.releaseLocks();
        }
        if (session.connection.deadAfterNanos == 0 && silence(session.connection) <= world.connectionTimeout()) {
            session.die(world.nominalDelay(this, session.peer));
        } else {
            session.die();
            deadConnection(session).afterPartition(session.connection);
        }
    }

    private DeadConnection deadConnection(SqlSession session) {
        return new DeadConnection(
                world, session.peer, this, silence(session.connection), () -> new ConnectionBroken(session));
    }

    /** Ends every connection. */
    protected final void dropAll() {
        abandoned.clear();
        tableLocks.clear();
        while (!sessions.isEmpty()) {
            SqlSession last = sessions.remove(sessions.size() - 1);
            last.releaseLocks();
            end(last);
        }
        cutOffLocks.releaseAll();
    }

    /** Ends every connection of a server whose log has stopped. This also frees the rows of unfinished commits whose clients have left. */
    protected final void abandonTransactions() {
        dropAll();
        locks.clear();
    }

    /** True if any row is locked. */
    protected final boolean hasRowLocks() {
        return !locks.isEmpty();
    }

    /** Ends a share of the connections that were made to some endpoints, chosen by their ids. */
    public final void drop(double share, long key, boolean[] endpoints) {
        for (int i = sessions.size() - 1; i >= 0; i--) {
            SqlSession session = sessions.get(i);
            boolean meant = endpoints[session.connection.servingRegion] && session.origin == null;
            if (meant && Randomness.uniform(Randomness.key(key, session.connection.id)) < share) {
                sessions.remove(i);
                end(session);
            }
        }
    }

    /** A commit under way goes on without its client, and keeps its locks until it is durable: else somebody would overwrite it unseen. */
    private void end(SqlSession session) {
        if (!session.commits()) {
            session.releaseLocks();
        }
        session.die(world.nominalDelay(this, session.peer));
    }

    /** True if a request for a new connection gets no answer, not even a refusal. */
    protected boolean ignoresConnections() {
        return isSilent();
    }

    /** Its host, back again, knows nothing of the connection: the client's next packet to it is answered with a reset. */
    final void reset(SqlSession session) {
        if (isSilent()) {
            world.observer().broke("silent-host-resets-nothing", name, -1, -1, world.now());
        }
        world.simulation().after(world.nominalDelay(this, session.peer), new ConnectionBroken(session));
    }

    protected final List<SqlSession> sessions() {
        return sessions;
    }

    @Override
    protected void onCrash() {
        loseSessions();
    }

    /** Loses all sessions and their locks. The clients of a silent host are not told. */
    protected final void loseSessions() {
        for (SqlSession session : sessions) {
            if (isSilent()) {
                session.die();
                session.connection.silent |= session.origin == null;
                deadConnection(session).afterPowerLoss(session.connection, forgotten);
            } else {
                session.die(world.nominalDelay(this, session.peer));
            }
        }
        sessions.clear();
        cutOffLocks.clear();
        abandoned.clear();
        locks.clear();
        tableLocks.clear();
        processors.clear(world.now());
    }

    @Override
    protected void onRestart() {
        resetForgottenSessions();
    }

    /** Resets the connections whose clients have not noticed a loss of power, unless this host is still silent. */
    protected final void resetForgottenSessions() {
        forgotten.hostReturned();
    }

    /** Closes those connections from a proxy, which needs no answer from this host. */
    protected final void closeForgottenSessions() {
        forgotten.closeAll();
    }

    // ---- for sessions

    /**
     * Gives the processors the work of a new connection, and returns the nanoseconds until the connection is ready. The work is less if the
     * client has given up by the time that a processor is free.
     */
    long connectWork(Connection connection, long abandonedAtNanos) {
        long total = config.connectTime.sample(draw(7, connection.id));
        long cpu = Math.min(total, config.connectCpu);
        if (cpu == 0 || world.now() < connection.initialUntilNanos) {
            return total;
        }
        if (world.now() + processors.backlog(world.now()) >= abandonedAtNanos) {
            cpu = Math.round(config.abandonedConnectShare * cpu);
            total = cpu;
        }
        cpuShares.add(world.now(), (double) cpu, 0);
        long done = throttled(doneAt(processors, cpu), (double) cpu);
        // In a scale model, a workload's connection stands for several. Probes have negative ids.
        if (config.scale.loadsServers()
                && connection.id >= 0
                && connection.workload < config.scale.workloads().size()) {
            for (double left = config.scale.workloads().get(connection.workload).connections() - 1; left > 0; left--) {
                cpuShares.add(world.now(), Math.min(1, left) * cpu, 0);
                throttled(doneAt(processors, (long) (Math.min(1, left) * cpu)), Math.min(1, left) * cpu);
            }
        }
        return done - world.now() + total - cpu;
    }

    /** When the work of a statement will be done. */
    long work(long attempt, int statement, boolean writing, int extraRows) {
        long nanos = config.statementTime.sample(draw(5, Randomness.key(attempt, statement)));
        if (writing) {
            nanos += config.writeTime.sample(draw(6, Randomness.key(attempt, statement)));
        }
        nanos += (long) Math.min(Distribution.MAX_NANOS, (double) extraRows * config.rowTime);
        cpuShares.add(world.now(), 0, (double) nanos * world.weight(attempt));
        return throttled(doneAt(processors, nanos, attempt), (double) nanos * world.weight(attempt));
    }

    @Override
    protected String queueName() {
        return queueName(role);
    }

    /** Returns the name of the CPU's queue: {@code usual}, unless new connections take most of the CPU time. */
    protected final String queueName(String usual) {
        // A slowed instance queues because of its fault, whatever its work is.
        return cpuShares.isMostlyConnections() && slowed(config.connectCpu) == config.connectCpu
                ? EventSubjects.NEW_CONNECTIONS
                : usual;
    }

    /** Returns the time at which work ends under a quota of CPU time. Without a quota, it ends at {@code doneNanos}. */
    protected long throttled(long doneNanos, double cpuNanos) {
        return doneNanos;
    }

    /** The bits of one of this node's own draws. */
    protected final long draw(long purpose, long identity) {
        return Randomness.key(Randomness.key(randomKey, purpose), identity);
    }

    /** Sends an answer, some nanoseconds from now. */
    protected final void send(SqlReply reply, Node to, long after) {
        world.send(this, to, reply, world.now() + after);
    }

    protected final <N extends Node> void send(N to, Message<N> message) {
        world.send(this, to, message);
    }

    final <N extends Node> void answer(N to, Message<N> message, long after) {
        world.send(this, to, message, world.now() + after);
    }

    /** The running read-only instances that this one reaches. */
    @SuppressWarnings("ReferenceEquality")
    List<Instance> replicas() {
        List<Instance> replicas = new ArrayList<>();
        for (Node node : world.nodes()) {
            if (node != this && node instanceof Instance each && each.up() && !each.writes() && reaches(each)) {
                replicas.add(each);
            }
        }
        return replicas;
    }

    boolean reaches(Node peer) {
        return world.reachable(this, peer);
    }

    Simulation simulation() {
        return world.simulation();
    }

    Observer observer() {
        return world.observer();
    }

    public final long now() {
        return world.now();
    }
}
