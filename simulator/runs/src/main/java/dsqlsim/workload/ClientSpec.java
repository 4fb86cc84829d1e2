package dsqlsim.workload;

import dsqlsim.workload.WorkloadSpec.ConnectionsSpec;
import java.util.List;

/**
 * The libraries that a workload names in {@code client}, and their defaults. The workload's own keys override these defaults.
 *
 * @param libraries each as {@code name@version}; empty for the default client
 * @param poolOrigin the source of the workload's pool size; not a part of the supported API
 * @param beginsWithStatement whether BEGIN is sent with the first statement. The workload's key {@code begin} has been applied.
 */
public record ClientSpec(
        List<String> libraries,
        RetrySpec retry,
        ConnectionsSpec connections,
        PoolOrigin poolOrigin,
        boolean beginsWithStatement) {
    public ClientSpec {
        libraries = List.copyOf(libraries);
    }

    /** Returns true if the driver describes each statement in a round trip before it runs it, as DSQL's pgx connector does since 0.5.0. */
    public boolean describesStatements() {
        String driver = libraries.isEmpty() ? "" : libraries.get(libraries.size() - 1);
        return driver.startsWith("dsql-pgx@") && !driver.equals("dsql-pgx@0.4.0");
    }

    /** A client whose workload states its pool size. */
    public ClientSpec(List<String> libraries, RetrySpec retry, ConnectionsSpec connections) {
        this(libraries, retry, connections, PoolOrigin.of(PoolOrigin.PoolSource.STATED, connections.pool()), false);
    }
}
