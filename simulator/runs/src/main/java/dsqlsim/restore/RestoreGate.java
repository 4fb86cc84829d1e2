package dsqlsim.restore;

import dsqlsim.architecture.Connection;
import dsqlsim.architecture.Gateway;
import dsqlsim.kernel.Event.Deferred;
import dsqlsim.restore.ClusterCopy.CommittedMistake;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Outcome;
import dsqlsim.txn.Plan;
import dsqlsim.world.World;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;

/**
 * Binds each connection to a cluster, and applies that cluster's mistakes to its statements. All clusters share the simulated nodes
 * behind this gateway, so they have the same latency and the same faults.
 */
final class RestoreGate implements Gateway {
    private static final int ERROR_EVENT = 170;

    private final World world;
    private final Gateway behind;
    private final IntUnaryOperator tableOfRow;
    private final long errorNanos;
    private final List<CommittedMistake> mistakes = new ArrayList<>();
    private final Map<Connection, ClusterCopy> connections = new LinkedHashMap<>();
    private ClusterCopy current = ClusterCopy.ORIGINAL;

    /** The region that the nodes of the first region stand for. */
    private int home;

    private boolean readOnly;

    /** {@code errorNanos} is the time that a statement on a dropped table takes. */
    RestoreGate(World world, Gateway behind, IntUnaryOperator tableOfRow, long errorNanos) {
        this.world = world;
        this.behind = behind;
        this.tableOfRow = tableOfRow;
        this.errorNanos = errorNanos;
    }

    /** The cluster that new connections go to. */
    ClusterCopy current() {
        return current;
    }

    /** The mistakes of all clusters, oldest first. */
    List<CommittedMistake> mistakes() {
        return mistakes;
    }

    /**
     * Lets the first region's nodes stand for another region. Clients of the two regions then use each other's network path, and those of
     * other regions get the distance to the new one.
     */
    void moveTo(int region) {
        home = region;
        world.swapRegions(0, region);
    }

    /** Refuses commits that write, until the clients move to another cluster. */
    void stopWrites() {
        readOnly = true;
    }

    /** Moves the clients to another cluster. They lose their open connections, and with them their running attempts. */
    void repoint(ClusterCopy restored) {
        current = restored;
        readOnly = false;
        List<Connection> open = new ArrayList<>();
        for (Connection each : new ArrayList<>(connections.keySet())) {
            if (each.openedAt < 0 && each.siteRegion == siteRegion(each)) {
                connections.put(each, restored);
            } else {
                // Idle connections close first, so that no retry is sent to the old cluster.
                open.add(each.attempt == null ? 0 : open.size(), each);
            }
        }
        open.forEach(this::disconnect);
    }

    private void disconnect(Connection connection) {
        if (!connections.containsKey(connection)) {
            return; // Its pool has closed it meanwhile.
        }
        if (connection.attempt != null) {
            behind.rollback(connection);
        }
        close(connection);
        connection.retired = true;
        connection.client.lost(connection);
    }

    private int siteRegion(Connection connection) {
        if (connection.clientRegion == home) {
            return 0;
        }
        return connection.clientRegion == 0 ? home : connection.siteRegion;
    }

    @Override
    public void connect(Connection connection) {
        connection.siteRegion = siteRegion(connection);
        connections.put(connection, current);
        behind.connect(connection);
    }

    @Override
    public void begin(Connection connection) {
        connection.attempt.cluster = connections.get(connection).number();
        behind.begin(connection);
    }

    @Override
    public void statement(Connection connection, int statement) {
        Plan plan = connection.attempt.plan;
        if (!failsOnMistake(connection, plan.from(statement), plan.to(statement))) {
            behind.statement(connection, statement);
        }
    }

    /** A table can be dropped between a transaction's last statement and its COMMIT. */
    @Override
    public void commit(Connection connection) {
        if (readOnly && connection.attempt.plan.writes() > 0) {
            reject(connection, Outcome.FAILED_UNAVAILABLE);
        } else if (!failsOnMistake(connection, 0, connection.attempt.plan.accesses())) {
            behind.commit(connection);
        }
    }

    /** Applies the mistakes of the connection's cluster to a range of accesses. Returns true if the attempt fails. */
    private boolean failsOnMistake(Connection connection, int from, int to) {
        Attempt attempt = connection.attempt;
        for (CommittedMistake each : mistakes) {
            if (!connections.get(connection).holds(each) || !uses(attempt.plan, from, to, each.table())) {
                continue;
            }
            if (each.mistake().dropsTable()) {
                reject(connection, Outcome.FAILED_UNDEFINED_TABLE);
                return true;
            }
            attempt.wrongData = true;
        }
        return false;
    }

    private void reject(Connection connection, Outcome outcome) {
        Attempt attempt = connection.attempt;
        behind.rollback(connection);
        Runnable error = () -> connection.client.rejected(connection, attempt, outcome);
        world.simulation().after(errorNanos, new Deferred(ERROR_EVENT, error));
    }

    private boolean uses(Plan plan, int from, int to, int table) {
        for (int access = from; access < to; access++) {
            if (table < 0 || tableOfRow.applyAsInt(plan.rows[plan.index(access)]) == table) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void rollback(Connection connection) {
        behind.rollback(connection);
    }

    @Override
    public void close(Connection connection) {
        connections.remove(connection);
        behind.close(connection);
    }
}
