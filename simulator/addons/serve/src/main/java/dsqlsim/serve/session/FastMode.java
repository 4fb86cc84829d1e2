package dsqlsim.serve.session;

import dsqlsim.ledger.Settings;
import dsqlsim.run.LiveRun;
import dsqlsim.scenario.Scenario;
import java.util.List;

/**
 * Hides simulated latency: while a session waits for an undisturbed cluster, the simulation runs on and the clients' clock stands still.
 * The protocol runs as always, so it still decides conflicts and the order of commits.
 *
 * <p>The simulated components see more time pass than the clients do. Their limits on the age of transactions and connections are
 * therefore widened, and {@link ClusterLink} enforces the true limits by the clients' clock.
 */
final class FastMode {
    private static final String AGE_LIMIT = "limits.transaction-age";
    private static final String CONNECTION_AGE_LIMIT = "router.connection-max-age";
    private static final List<String> SNAPSHOT_WINDOWS = List.of("adjudicator.conflict-window", "storage.retention");

    private static final long SECOND = 1_000_000_000L;
    private static final long STEP_NANOS = 500_000;
    /** One call skips at most this much, so that a long pipeline does not starve the other sockets. */
    private static final long BURST_NANOS = SECOND / 4;
    /** The components keep history for this much longer, which costs memory. It covers some 50,000 commits beside one transaction. */
    private static final long ALLOWANCE_NANOS = 1800 * SECOND;

    /** The age at which {@link ClusterLink} closes a connection; {@code Long.MAX_VALUE} if the simulation does so, or nothing does. */
    final long connectionAgeLimitNanos;

    private final boolean on;
    private final Scenario scenario;
    /** The most time that is skipped during one transaction. */
    private final long allowanceNanos;

    FastMode(Scenario scenario, boolean on) {
        this.scenario = scenario;
        this.on = on;
        Settings settings = scenario.settings();
        connectionAgeLimitNanos = on ? settings.nanos(CONNECTION_AGE_LIMIT) : Long.MAX_VALUE;
        // A window below the age limit is what rejects old transactions, so it must stay nearly exact.
        boolean windowsReject =
                SNAPSHOT_WINDOWS.stream().anyMatch(id -> settings.nanos(id) < settings.nanos(AGE_LIMIT));
        allowanceNanos = windowsReject ? SECOND : ALLOWANCE_NANOS;
    }

    /** Returns the scenario that the simulation deploys. */
    Scenario deployed() {
        if (!on) {
            return scenario;
        }
        Scenario widened = widen(scenario.assuming(CONNECTION_AGE_LIMIT, "never"), AGE_LIMIT);
        for (String id : SNAPSHOT_WINDOWS) {
            widened = widen(widened, id);
        }
        return widened;
    }

    private Scenario widen(Scenario given, String id) {
        long nanos = given.settings().nanos(id);
        return nanos > Long.MAX_VALUE / 4 ? given : given.assuming(id, (nanos + allowanceNanos) / 1000 + "us");
    }

    /** Runs the simulation until no session waits for it, if nothing forbids that. */
    void skipLatency(LiveRun run, CommitLog log, Iterable<WireSession> sessions) {
        if (!on || !anyAwaitsCluster(sessions)) {
            return;
        }
        long budget = Math.min(BURST_NANOS, allowanceNanos - log.mostSkippedNanos());
        for (; budget >= STEP_NANOS && anyAwaitsCluster(sessions) && run.isUndisturbed(); budget -= STEP_NANOS) {
            run.skip(STEP_NANOS);
        }
    }

    private static boolean anyAwaitsCluster(Iterable<WireSession> sessions) {
        for (WireSession each : sessions) {
            if (each.awaitsCluster()) {
                return true;
            }
        }
        return false;
    }
}
