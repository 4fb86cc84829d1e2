package dsqlsim.serve.session;

import dsqlsim.fault.Fault;
import dsqlsim.run.LiveRun;
import dsqlsim.serve.protocol.SqlError;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Injects and heals a cluster's faults, and remembers those whose effects may last. Replaying them on a new deployment rebuilds the
 * active faults, the scheduled ones and the evictions.
 */
final class FaultHistory {
    /** Each reset simulates the whole saved history, so its length is limited. */
    private static final long SPAN_MINUTES_MAX = 10;

    /** The injection of a fault, or a call of {@code dsqlsim.heal()} if {@code fault} is null. */
    record FaultRecord(long atNanos, @Nullable Fault fault, long horizonNanos) {
        FaultRecord shiftedBy(long nanos) {
            return new FaultRecord(atNanos + nanos, fault, horizonNanos);
        }
    }

    private final ServedCluster cluster;
    private final List<FaultRecord> events = new ArrayList<>();
    /** The faults that have begun in the current replay, by the new deployment's time. It is null outside a replay. */
    private @Nullable List<FaultRecord> replayed;

    private boolean disturbed;

    FaultHistory(ServedCluster cluster) {
        this.cluster = cluster;
    }

    /** Returns true if the current deployment has had a fault. */
    boolean hasDisturbed() {
        return disturbed;
    }

    void inject(Fault fault, long horizonNanos) {
        forgetIfOver();
        events.add(new FaultRecord(cluster.now(), fault, horizonNanos));
        schedule(fault, horizonNanos);
    }

    private void schedule(Fault fault, long horizonNanos) {
        disturbed = true;
        cluster.run.inject(fault, horizonNanos, () -> {
            if (replayed != null) {
                replayed.add(new FaultRecord(cluster.simulatedNanos(), fault, horizonNanos));
            } else {
                cluster.recording.injected(fault, cluster.now());
                cluster.listener.injected(fault);
            }
        });
    }

    void heal() {
        forgetIfOver();
        if (!events.isEmpty()) {
            events.add(new FaultRecord(cluster.now(), null, 0));
        }
        cluster.run.healAll();
        cluster.recording.healed(cluster.now());
    }

    private void forgetIfOver() {
        if (!events.isEmpty() && !cluster.run.hasScheduledFaults() && cluster.run.isUndisturbed()) {
            events.clear();
        }
    }

    /** Returns the history, with times that count from now and so are not positive. */
    List<FaultRecord> save() {
        forgetIfOver();
        if (!events.isEmpty() && cluster.now() - events.get(0).atNanos > SPAN_MINUTES_MAX * 60_000_000_000L) {
            throw new SqlError(
                            "54000",
                            "dsqlsim cannot save faults that were injected more than " + SPAN_MINUTES_MAX
                                    + " minutes ago")
                    .withHint("Call dsqlsim.heal() and let the cluster recover, or call dsqlsim.reset() first.");
        }
        return events.stream().map(each -> each.shiftedBy(-cluster.now())).toList();
    }

    /** Runs a new deployment through a saved history, which then ends at {@code nowNanos} of the clients' clock. */
    void replay(List<FaultRecord> saved, long nowNanos) {
        events.clear();
        disturbed = false;
        if (saved.isEmpty()) {
            return;
        }
        LiveRun run = cluster.run;
        long spanNanos = -saved.get(0).atNanos;
        List<FaultRecord> begun = new ArrayList<>();
        replayed = begun;
        for (FaultRecord each : saved) {
            run.world().simulation().runUntil(spanNanos + each.atNanos);
            events.add(each.shiftedBy(nowNanos));
            if (each.fault == null) {
                run.healAll();
                begun.clear();
            } else {
                schedule(each.fault, each.horizonNanos);
            }
        }
        run.world().simulation().runUntil(spanNanos);
        replayed = null;
        for (FaultRecord each : begun) {
            if (each.fault.lasts() || each.atNanos + each.fault.forNanos() > spanNanos) {
                cluster.recording.injected(each.fault, nowNanos);
            }
        }
    }
}
