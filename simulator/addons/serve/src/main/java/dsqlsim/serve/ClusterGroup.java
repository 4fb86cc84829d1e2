package dsqlsim.serve;

import com.google.common.base.Throwables;
import dsqlsim.json.JsonObject;
import dsqlsim.serve.protocol.SqlError;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The clusters of one command: a single one, or with {@code --isolate} one for each database name. Any thread may call its methods. */
final class ClusterGroup implements AutoCloseable {
    static final String DEFAULT_DATABASE = "postgres";

    /** The simulator's timestamps allow a cluster to run for this long. */
    static final long LIFETIME_NANOS_MAX = TimeUnit.DAYS.toNanos(180);

    private final BiFunction<String, Long, ClusterThread> starter;
    private final boolean isolates;
    private final int clustersMax;
    private final long endNanos;
    private final Consumer<String> warnings;

    private final Map<String, ClusterThread> clusters = new TreeMap<>();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();

    /** {@code starter} starts the cluster of a database name, which is to end at a time of its own clock. */
    ClusterGroup(
            BiFunction<String, Long, ClusterThread> starter,
            ServeFlags flags,
            long endNanos,
            Consumer<String> warnings) {
        this.starter = starter;
        this.endNanos = endNanos;
        this.warnings = warnings;
        isolates = flags.isolate;
        clustersMax = flags.clustersMax;
    }

    /** Starts the single cluster and waits for it. Isolated clusters start with their first connection. */
    void start() throws IOException {
        ClusterThread single = isolates ? null : clusterOf(DEFAULT_DATABASE);
        if (single != null) {
            try {
                single.started.join();
            } catch (CompletionException e) {
                throw rethrown(e.getCause());
            }
        }
    }

    private static IOException rethrown(Throwable failure) {
        Throwables.throwIfUnchecked(failure);
        return (IOException) failure;
    }

    /** Returns the cluster of a name, and starts it if necessary. It returns null at the limit, and after {@link #stop}. */
    private synchronized @Nullable ClusterThread clusterOf(String name) {
        clusters.values().removeIf(each -> each.started.isCompletedExceptionally());
        if (stopped.isDone()) {
            return null;
        }
        if (!clusters.containsKey(name) && clusters.size() < clustersMax) {
            ClusterThread cluster = starter.apply(name, isolates ? LIFETIME_NANOS_MAX : endNanos);
            clusters.put(name, cluster);
            var unused = cluster.ended.thenRun(() -> stopped.complete(null));
        }
        return clusters.get(name);
    }

    /** Returns true if {@link #admit} needs a whole start-up packet. */
    boolean routesByName() {
        return isolates;
    }

    /** Passes a connection to its cluster, with the bytes that it has sent. */
    void admit(ClientChannel channel, int region, byte[] received) {
        StartupRoute route;
        try {
            route = isolates ? StartupRoute.of(received) : new StartupRoute(DEFAULT_DATABASE, received);
        } catch (SqlError e) {
            channel.refuse(e);
            return;
        }
        ClusterThread cluster = clusterOf(route.database());
        if (cluster == null) {
            channel.refuse(stopped.isDone() ? SqlError.fatal("57P03", "the server is stopping") : tooMany(route));
            return;
        }
        var unused = cluster.started.whenComplete((sockets, failure) -> {
            if (failure == null) {
                sockets.admit(channel, region, route.bytes());
            } else {
                String reason = "cannot start the cluster of \"" + route.database() + "\": " + failure.getMessage();
                warnings.accept(reason);
                channel.refuse(SqlError.fatal("58000", reason));
            }
        });
    }

    private SqlError tooMany(StartupRoute route) {
        return SqlError.fatal(
                "53400",
                "cannot create a cluster for the database \"" + route.database() + "\": the limit is " + clustersMax
                        + ". Reuse a name with dsqlsim.reset(), or raise --max-clusters.");
    }

    /** Passes a cancel request to all clusters. Its secret matches a session in only one. */
    void cancel(int id, int secret, Consumer<SqlError> refusals) {
        for (ClusterThread each : all()) {
            if (each.started.isDone() && !each.started.isCompletedExceptionally()) {
                each.started.join().cancel(id, secret).ifPresent(refusals);
            }
        }
    }

    private synchronized List<ClusterThread> all() {
        return List.copyOf(clusters.values());
    }

    /** Ends {@link #await}. */
    void stop() {
        stopped.complete(null);
    }

    /** Waits until the group is stopped, its time is over or a cluster has ended. */
    void await() {
        (isolates ? stopped.completeOnTimeout(null, endNanos, TimeUnit.NANOSECONDS) : stopped).join();
    }

    /** Stops all clusters, and waits until they have saved their databases. */
    @Override
    public void close() {
        stop();
        all().forEach(ClusterThread::stop);
        all().forEach(ClusterThread::join);
    }

    /** After {@link #close}, returns the report of each cluster by its database name. It throws the failure of one that has no report. */
    synchronized Map<String, JsonObject> reports() throws IOException {
        Map<String, JsonObject> reports = new TreeMap<>();
        for (Map.Entry<String, ClusterThread> each : clusters.entrySet()) {
            ClusterThread cluster = each.getValue();
            if (cluster.report != null) {
                reports.put(each.getKey(), cluster.report);
            } else if (cluster.failure != null) {
                throw rethrown(cluster.failure);
            }
        }
        return reports;
    }

    /** After {@link #close}, returns the exit status. It throws the failure of a cluster. */
    int status() throws IOException {
        for (ClusterThread each : all()) {
            if (each.failure != null) {
                throw rethrown(each.failure);
            }
        }
        return all().stream().anyMatch(each -> each.hasDefects) ? ServeMain.INTERNAL_ERROR : 0;
    }
}
