package dsqlsim.fault;

import dsqlsim.fault.Targets.FaultScope;
import dsqlsim.yaml.Cursor;
import dsqlsim.yaml.Shape;
import java.util.Locale;

/**
 * A DDL statement commits. Its effect outlasts the fault: each session keeps its old catalog until it is next used.
 *
 * @param share the share of the open sessions that cannot rebase onto the new catalog
 * @param locking its table lock on PostgreSQL; null if it takes none
 */
public record SchemaChange(double share, Locking locking) implements Action {
    private static final long DEFAULT_HOLD_NANOS = 10_000_000L;
    private static final long DEFAULT_RETRY_NANOS = 10_000_000_000L;
    private static final String LOCKS =
            "The statement waits for an exclusive table lock, and all later statements on the table queue behind it."
                    + " With 'for', a long transaction keeps the table open for that time.";

    static final FaultKind KIND = FaultKind.of(
                    "schema-change",
                    "A DDL statement runs. It outdates the catalog of open DSQL sessions, and locks its table on PostgreSQL.",
                    "schema-change: {share: 100%}",
                    SchemaChange::parse)
            .dsql(
                    "Each open session in every region gets SQLSTATE 40001 (OC001) once, when it next reads from storage or commits a write,"
                            + " even after the fault has ended. A retry on that session succeeds. New connections are not affected.")
            .aurora(
                    LOCKS
                            + " It also breaks the replication to the green environment of a later blue-green, which is then rejected.")
            .selfManaged(LOCKS);

    /**
     * The table lock of a schema change.
     *
     * @param table null for all tables
     * @param holdNanos the time for which the statement holds the lock
     * @param timeoutNanos its lock timeout; -1 for {@code engine.lock-timeout}, and {@code Long.MAX_VALUE} for none
     * @param retryNanos the pause after a lock timeout; {@code Long.MAX_VALUE} if it gives up
     */
    public record Locking(String table, long holdNanos, long timeoutNanos, long retryNanos) {}

    /** A change of the catalog without a table lock. */
    public SchemaChange(double share) {
        this(share, null);
    }

    static Action parse(Cursor yaml, FaultScope scope) {
        Shape<String> tables = scope.tables().isEmpty() ? Shape.TEXT : Shape.known(scope.tables());
        Shape<Long> spanOrNever = Shape.TIME_SPAN.orKeyword("never", Long.MAX_VALUE);
        return yaml.record(fields -> new SchemaChange(
                fields.optional(
                                "share",
                                "DSQL: share of the sessions that are refused; the others update their catalog silently. Default: 100%.")
                        .or(1.0, Shape.SHARE),
                new Locking(
                        fields.optional("table", "PostgreSQL: the locked table. Default: all tables.")
                                .or(null, tables),
                        fields.optional(
                                        "holds",
                                        "PostgreSQL: time for which the statement holds its lock. Default: 10ms.")
                                .or(DEFAULT_HOLD_NANOS, Shape.DURATION),
                        fields.optional(
                                        "lock-timeout",
                                        "PostgreSQL: time after which the statement stops waiting. Default: engine.lock-timeout.")
                                .or(-1L, spanOrNever),
                        fields.optional(
                                        "retry-after",
                                        "PostgreSQL: pause before the next try after a lock timeout, or never. Default: 10s.")
                                .or(DEFAULT_RETRY_NANOS, spanOrNever))));
    }

    @Override
    public Healing begin(RunningSystem system) {
        system.changeCatalog(share);
        return locking == null ? Healing.NOTHING : system.lockTable(locking);
    }

    @Override
    public Disruption disruption() {
        return Disruption.APPLICATION;
    }

    @Override
    public String describe() {
        return String.format(Locale.ROOT, "OC001 for %.3g %% of open DSQL sessions", share * 100)
                + (locking == null ? "" : ", or a table lock on PostgreSQL");
    }
}
