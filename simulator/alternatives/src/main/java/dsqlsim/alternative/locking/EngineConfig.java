package dsqlsim.alternative.locking;

import dsqlsim.kernel.LoadScale;
import dsqlsim.kernel.Station;
import dsqlsim.ledger.PlantedBug;
import dsqlsim.ledger.Settings;
import dsqlsim.random.Distribution;

/** The constants of an engine, read once from the assumption ledger. Durations are in nanoseconds. */
public final class EngineConfig {
    /** The isolation levels: views of a transaction on others, and its locks. */
    public enum SqlIsolation {
        /** Each statement sees what was committed before it; a write waits for its row, and then sees the newest version. */
        READ_COMMITTED,
        /** One snapshot; a write whose row has changed since is refused: the first updater wins. */
        REPEATABLE_READ,
        /** Repeatable read with a check of read dependencies, or shared locks for reads: see {@code engine.serializable}. */
        SERIALIZABLE
    }

    private static final double ENDLESS = 1_000_000;

    public final SqlIsolation isolation;
    public final Distribution statementTime;
    public final Distribution writeTime;
    public final int capacity;
    public final Distribution connectTime;
    public final double maxConnections;
    public final long deadlockTimeout;
    public final long lockTimeout;
    public final long keepAlive;
    /** The parameter that holds {@link #keepAlive}. */
    final String keepAliveSetting;

    public final long retention;
    final int bulkThreshold;
    final long rowTime;
    final long connectCpu;
    final double abandonedConnectShare;
    final LoadScale scale;
    final PlantedBug bug;
    /** True if serializable reads take shared locks. */
    final boolean locksReads;
    /** True if serializable transactions are checked by {@link ReadDependencies}. */
    final boolean tracksReads;
    /** True if a transaction has one snapshot, and the first updater of a row wins. */
    final boolean oneSnapshot;

    /** {@code serializable}: the scenario asks for more than the ledger's isolation. */
    public EngineConfig(Settings settings, boolean serializable) {
        this(settings, serializable, "engine.keepalive");
    }

    /** Reads an engine whose keep-alive has a parameter of its own. */
    public EngineConfig(Settings settings, boolean serializable, String keepAliveSetting) {
        this.keepAliveSetting = keepAliveSetting;
        isolation = serializable
                ? SqlIsolation.SERIALIZABLE
                : settings.text("engine.isolation").equals("repeatable-read")
                        ? SqlIsolation.REPEATABLE_READ
                        : SqlIsolation.READ_COMMITTED;
        locksReads = serializable && settings.text("engine.serializable").equals("shared-locks");
        tracksReads = serializable && !locksReads;
        oneSnapshot = tracksReads || isolation == SqlIsolation.REPEATABLE_READ;
        statementTime = settings.distribution("engine.statement-time");
        writeTime = settings.distribution("engine.write-time");
        bulkThreshold = (int) Math.min(Integer.MAX_VALUE, settings.number("bulk.threshold"));
        rowTime = settings.nanos("engine.row-time");
        capacity = servers(settings.number("engine.capacity"));
        connectTime = settings.distribution("engine.connect-time");
        connectCpu = settings.nanos("engine.connect-cpu");
        abandonedConnectShare = settings.number("engine.abandoned-connect-share");
        scale = settings.scale();
        maxConnections = settings.number("engine.max-connections");
        deadlockTimeout = settings.nanos("engine.deadlock-timeout");
        // As in PostgreSQL, 0 turns the timeout off.
        lockTimeout =
                settings.nanos("engine.lock-timeout") == 0 ? Long.MAX_VALUE : settings.nanos("engine.lock-timeout");
        keepAlive = settings.nanos(keepAliveSetting);
        retention = settings.nanos("engine.retention");
        bug = PlantedBug.of(settings.text("faults.planted-bug"));
    }

    /** A number of servers of a {@link Station}. */
    public static int servers(double number) {
        return number >= ENDLESS ? Station.UNLIMITED : (int) Math.max(1, number);
    }
}
