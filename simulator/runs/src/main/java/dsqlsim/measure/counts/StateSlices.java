package dsqlsim.measure.counts;

import dsqlsim.kernel.LoadScale;
import dsqlsim.measure.plan.MeasurePlan;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Outcome;
import dsqlsim.txn.Plan;
import java.util.ArrayList;
import java.util.List;

/**
 * Counts transactions in slices of time, from which {@code SettledStates} later selects the steady ones.
 *
 * <p>A series of slices begins with each change of the faults or the load, and when writes resume after a long outage. Its slices last a
 * second at first, and then grow with its age. Their bounds thus do not depend on the length of the run, and their number is logarithmic.
 */
public final class StateSlices {
    private static final long SECOND_NANOS = 1_000_000_000L;
    /** A slice lasts at most the age of its series divided by this. */
    private static final int AGE_PER_SLICE = 16;
    /** A workload has had a long outage after this many seconds, and as many writes, without a served write. */
    private static final int LONG_OUTAGE = 20;

    /** The transactions that start between {@link #from} and {@link #to}. */
    public static final class TimeSlice {
        public final long from;
        /** The start of its series. */
        public final long origin;
        /** False during the warm-up and while a shortened run reduces the load. */
        public final boolean representative;

        public long to = FaultWindows.NEVER;
        private final StateCounts[] counts;

        private TimeSlice(long from, long origin, boolean representative, int workloads) {
            this.from = from;
            this.origin = origin;
            this.representative = representative;
            this.counts = new StateCounts[workloads];
        }

        public StateCounts of(int workload) {
            if (counts[workload] == null) {
                counts[workload] = new StateCounts();
            }
            return counts[workload];
        }
    }

    public final List<TimeSlice> all = new ArrayList<>();
    public LoadScale scale = LoadScale.REAL;
    /** True if each slice is also a phase, so that every metric is recorded for it. */
    public boolean arePhases;

    private final MeasurePlan plan;
    private final Phases phases;
    private final RequestSlices requests;
    private final int[] open;
    private final long[] lastWriteNanos;
    private final long[] writesSince;
    private TimeSlice current;
    private long nextNanos;
    private long faultChangeNanos;
    private boolean disturbed;
    private boolean reduced;

    public StateSlices(MeasurePlan plan, Phases phases, RequestSlices requests) {
        this.requests = requests;
        this.plan = plan;
        this.phases = phases;
        open = new int[plan.workloads().size()];
        lastWriteNanos = new long[open.length];
        writesSince = new long[open.length];
        begin(0, 0);
    }

    /** Begins a series because a fault was injected or healed. */
    public void faultsChanged(long now) {
        disturbed = true;
        faultChangeNanos = now;
        begin(now, now);
    }

    public void loadChanged(boolean isReduced, long now) {
        reduced = isReduced;
        requests.loadChanged(isReduced);
        begin(now, now);
    }

    public void offered(Plan wanted, long now) {
        if (now >= nextNanos) {
            begin(now, current.origin);
        }
        StateCounts counts = current.of(wanted.workload);
        counts.offered += weight(wanted);
        counts.arrivals++;
        counts.backlog += open[wanted.workload]++;
        if (!wanted.readOnly()) {
            writesSince[wanted.workload]++;
        }
    }

    public void commitAnswered(int workload, long from, long now) {
        // A commit that a fault or a repair overtakes belongs to neither state.
        if (from >= faultChangeNanos) {
            at(from).of(workload).commits.record(now - from);
        }
    }

    public void ended(Attempt attempt) {
        int weight = weight(attempt.plan);
        StateCounts counts = at(attempt.startedAt).of(attempt.plan.workload);
        if (attempt.outcome == Outcome.COMMITTED) {
            counts.committed += weight;
        }
        counts.aborts.add(attempt, weight);
        if (wasAnswered(attempt)) {
            counts.waitedNanos += attempt.beganAt - attempt.startedAt;
            StateCounts latest = current.of(attempt.plan.workload);
            latest.heldSinceNanos = Math.min(latest.heldSinceNanos, attempt.beganAt);
            latest.heldNanos += (double) weight * (attempt.endedAt - attempt.beganAt);
        }
    }

    /** An attempt that hung on a dead connection can end long after the recovery. Its time is no need of the load. */
    private static boolean wasAnswered(Attempt attempt) {
        return attempt.beganAt >= 0 && (attempt.outcome == Outcome.COMMITTED || attempt.outcome.aborted());
    }

    /** Notes the last attempt of a transaction. */
    public void released(Attempt last) {
        if (wasAnswered(last)) {
            current.of(last.plan.workload).released += weight(last.plan);
        }
    }

    public void finished(Plan wanted, long offeredAt, long now, boolean served) {
        int workload = wanted.workload;
        int weight = weight(wanted);
        StateCounts counts = at(offeredAt).of(workload);
        open[workload]--;
        if (served) {
            counts.served += weight;
        }
        // The latency of a transaction that a fault or a repair overtakes belongs to neither state.
        if (offeredAt >= faultChangeNanos) {
            counts.finished += weight;
            counts.latencyNanos += (double) weight * (now - offeredAt);
        }
        if (served && !wanted.readOnly()) {
            long gap = now - Math.max(lastWriteNanos[workload], current.origin);
            if (writesSince[workload] >= LONG_OUTAGE && gap >= LONG_OUTAGE * SECOND_NANOS) {
                begin(now, now);
            }
            lastWriteNanos[workload] = now;
            writesSince[workload] = 0;
        }
    }

    /** A pool grows long after any warm-up. Each short run repeats that growth, so it would determine the p99 of normal operation. */
    public void succeeded(Attempt last) {
        if (last.offeredAt >= faultChangeNanos && (disturbed || !last.ofFirstQueue)) {
            long nanos = disturbed ? last.endedAt - last.offeredAt : last.inServiceNanos();
            at(last.offeredAt).of(last.plan.workload).transactions.record(nanos, weight(last.plan));
        }
    }

    /** Counts a transaction that failed, or is late at the end of the run, in the slice of its start. */
    public void unserved(int workload, long offeredAt, int weight) {
        at(offeredAt).of(workload).unserved += weight;
    }

    public void finish(long now) {
        current.to = now;
    }

    private int weight(Plan wanted) {
        return scale.weight(wanted.workload, wanted.kind);
    }

    private void begin(long now, long origin) {
        if (current != null) {
            current.to = now;
        }
        boolean warm = now >= plan.warmupNanos();
        requests.cut(now);
        current = new TimeSlice(now, origin, warm && !reduced, open.length);
        all.add(current);
        long age = (now - origin) / SECOND_NANOS;
        if (!warm) {
            nextNanos = plan.warmupNanos();
        } else if (disturbed && !reduced) {
            nextNanos = origin + (age + Math.max(1, age / AGE_PER_SLICE)) * SECOND_NANOS;
        } else {
            nextNanos = FaultWindows.NEVER;
        }
        if (arePhases && disturbed) {
            phases.slice(now);
        }
    }

    private TimeSlice at(long time) {
        TimeSlice slice = current;
        for (int i = all.size() - 2; slice.from > time; i--) {
            slice = all.get(i);
        }
        return slice;
    }
}
