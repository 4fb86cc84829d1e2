package dsqlsim.serve;

import com.google.common.util.concurrent.Uninterruptibles;
import dsqlsim.json.JsonObject;
import dsqlsim.scenario.Scenario;
import dsqlsim.serve.engine.RestorableDatabase;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.session.ServeOptions;
import dsqlsim.serve.session.ServedCluster;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One cluster with its database and its clients' sockets, on a thread of its own. */
final class ClusterThread {
    /** Completes when the cluster serves clients, or with the reason why it cannot start. */
    final CompletableFuture<ClientSockets> started = new CompletableFuture<>();
    /** Completes when a cluster that has started no longer serves clients. */
    final CompletableFuture<Void> ended = new CompletableFuture<>();

    // The results. They may be read after join().
    @Nullable
    JsonObject report;

    @Nullable
    Throwable failure;

    boolean hasDefects;

    private final Scenario scenario;
    private final ServeOptions options;
    private final ClusterDatabases databases;
    private final String name;
    private final Consumer<String> warnings;
    private final Thread thread;

    private volatile boolean stopping;
    private volatile @Nullable WallClockLoop loop;

    /** Starts the thread. The cluster stops by itself when its time reaches {@code endNanos}. */
    ClusterThread(
            Scenario scenario,
            ServeOptions options,
            ClusterDatabases databases,
            String name,
            Consumer<String> warnings,
            long endNanos) {
        this.scenario = scenario;
        this.options = options;
        this.databases = databases;
        this.name = name;
        this.warnings = warnings;
        // Deeply nested SQL needs the stack that the main thread has.
        thread = new Thread(null, () -> run(endNanos), "dsqlsim cluster", 8 << 20);
        thread.setDaemon(true);
        thread.start();
    }

    private void run(long endNanos) {
        try (RestorableDatabase database = databases.open(name)) {
            databases.save(name, database);
            serve(database, endNanos);
            databases.stopAndSave(name, database);
        } catch (IOException | RuntimeException | Error e) {
            if (!started.completeExceptionally(e)) {
                failure = e;
                ended.complete(null);
            }
        }
    }

    private void serve(RestorableDatabase database, long endNanos) throws IOException {
        try (ServedCluster cluster = new ServedCluster(scenario, database, options, true);
                ClientSockets sockets = new ClientSockets(cluster)) {
            cluster.setDatabaseAlias(databases.alias());
            WallClockLoop running = new WallClockLoop(cluster, sockets, () -> databases.save(name, database), warnings);
            loop = running;
            if (stopping) {
                running.stop();
            }
            started.complete(sockets);
            boolean healthy;
            try {
                healthy = running.run(endNanos, database::isAlive);
            } catch (IOException | SqlError e) {
                try {
                    finish(cluster, running);
                } catch (RuntimeException second) { // A full disk can stop PostgreSQL too.
                    e.addSuppressed(second);
                }
                throw e;
            }
            finish(cluster, running);
            if (!healthy) {
                throw new IOException("the PostgreSQL server that evaluates SQL has stopped");
            }
            if (databases.areKept()) {
                cluster.storeCommitted();
                cluster.prepareSave();
                databases.save(name, database); // The disk may have no room for the last archive.
            }
        }
    }

    private void finish(ServedCluster cluster, WallClockLoop running) {
        ended.complete(null);
        cluster.finish();
        report = cluster.recording().toJson(scenario.name()).with("slipped-ms", running.slippedNanos() / 1_000_000);
        hasDefects = !cluster.recording().defects().isEmpty();
    }

    /** Makes the cluster stop. Any thread may call this. */
    void stop() {
        stopping = true;
        WallClockLoop running = loop;
        if (running != null) {
            running.stop();
        }
    }

    void join() {
        Uninterruptibles.joinUninterruptibly(thread);
    }
}
