package dsqlsim.scenario;

import static dsqlsim.scenario.WorkloadParser.endless;

import dsqlsim.workload.PoolPolicy;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.workload.WorkloadSpec.ConnectionsSpec;
import dsqlsim.workload.internal.PoolOrigin.PoolSource;
import dsqlsim.yaml.Cursor;
import dsqlsim.yaml.Shape;
import java.util.List;

/** Reads {@code connections} of a workload. */
final class ConnectionsParser {
    private static final long AUTO = -1;

    private ConnectionsParser() {}

    /** The size of a fitted pool is provisional until {@link PoolSizes} has run. */
    record ParsedConnections(ConnectionsSpec spec, PoolSource source) {}

    /** Keys that are not given keep the values of {@code usual}. */
    static ParsedConnections parse(Cursor yaml, ParsedConnections usual) {
        return yaml.record(fields -> {
            BorrowedNames.inConnections(fields);
            Cursor poolField = fields.optional(
                    "pool",
                    "Maximum number of connections of all processes. 'auto' fits it to the load. Default: the size of the 'client' library, or auto.");
            long pool = poolField.or(
                    (long) usual.spec.pool(),
                    endless(
                            "unlimited",
                            ConnectionsSpec.POOL_MAX,
                            Shape.integer(1, ConnectionsSpec.POOL_MAX).orKeyword("auto", AUTO)));
            ConnectionsSpec spec =
                    fields(fields, pool == AUTO ? ConnectionsSpec.DEFAULT.pool() : (int) pool, usual.spec);
            if (spec.policy().keptFull() && spec.pool() == ConnectionsSpec.POOL_MAX) {
                fields.reject("an unlimited pool cannot be kept full; set 'pool' to a number or 'fill' to on-demand");
            }
            if (spec.policy().keptFull() && spec.maxAgeNanos() == 0) {
                fields.reject("'max-age: 0s' opens a connection for each request, so the pool cannot be kept full;"
                        + " set 'fill' to on-demand, or 'max-age' to never for no limit");
            }
            PoolSource written = pool == AUTO ? PoolSource.FITTED : PoolSource.STATED;
            return new ParsedConnections(spec, poolField.present() ? written : usual.source);
        });
    }

    private static ConnectionsSpec fields(Cursor fields, int pool, ConnectionsSpec usual) {
        return new ConnectionsSpec(
                pool,
                fields.optional(
                                "max-age",
                                "Age at which a connection is closed. 0s opens a connection for each request.")
                        .or(usual.maxAgeNanos(), endless("never", WorkloadSpec.NONE, Shape.DURATION)),
                fields.optional(
                                "max-age-jitter",
                                "Each connection's max-age is shortened by a random share of up to this.")
                        .or(usual.maxAgeJitter(), Shape.SHARE),
                fields.optional("connect-timeout", "Time after which a connection attempt counts as refused.")
                        .or(usual.connectTimeoutNanos(), endless("never", WorkloadSpec.NONE, Shape.TIME_SPAN)),
                fields.optional(
                                "wait",
                                "Maximum wait for a free connection. It does not count towards the attempt's timeout.")
                        .or(usual.waitNanos(), endless("never", WorkloadSpec.NONE, Shape.TIME_SPAN)),
                policy(fields, usual.policy()));
    }

    private static PoolPolicy policy(Cursor fields, PoolPolicy usual) {
        String fill = fields.optional(
                        "fill",
                        "Opens connections when transactions wait (on-demand), or one at a time until the pool is full. Default: on-demand.")
                .or(usual.keptFull() ? "full" : "on-demand", Shape.word(List.of("on-demand", "full")));
        Cursor onReadOnly = fields.optional(
                "on-read-only",
                "Action after a read-only error, as from a former writer: reconnect, or keep the connection. Default: reconnect.");
        String readOnly =
                onReadOnly.or(usual.keepsReadOnly() ? "keep" : "reconnect", Shape.word(List.of("reconnect", "keep")));
        long deadAfter = fields.optional(
                        "dead-after",
                        "Time until a client notices a silent server. 'tcp' is Linux's 924.6 s. Default: network, which is network.connection-timeout.")
                .or(
                        usual.deadAfterNanos(),
                        Shape.TIME_SPAN.orKeyword("tcp", PoolPolicy.TCP).orKeyword("network", PoolPolicy.NETWORK));
        long validation = fields.optional(
                        "validation-timeout",
                        "Tests a connection that was idle for over 500 ms, and takes another if no answer comes in this time. With 'tcp', the workload's timeout applies. Default: never.")
                .or(
                        usual.validationNanos(),
                        endless("never", WorkloadSpec.NONE, Shape.TIME_SPAN).orKeyword("tcp", PoolPolicy.TCP));
        long idle = fields.optional(
                        "idle-timeout",
                        "Idle time after which a connection is closed. A pool that is kept full ignores it. Default: never.")
                .or(usual.idleNanos(), endless("never", WorkloadSpec.NONE, Shape.TIME_SPAN));
        String reuse = fields.optional(
                        "reuse",
                        "The idle connection that a transaction gets: the one idle longest (fifo) or the one used last (lifo). Default: fifo.")
                .or(usual.lifo() ? "lifo" : "fifo", Shape.word(List.of("fifo", "lifo")));
        return new PoolPolicy(
                fill.equals("full"),
                readOnly.equals("keep"),
                deadAfter,
                validation,
                idle,
                reuse.equals("lifo"),
                usual.assumesReconnect() && !onReadOnly.present());
    }
}
