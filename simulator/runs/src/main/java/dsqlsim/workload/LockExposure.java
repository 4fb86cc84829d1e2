package dsqlsim.workload;

import dsqlsim.txn.OrphanedLocks;
import dsqlsim.txn.Plan;
import dsqlsim.txn.RowMode;
import dsqlsim.workload.Plans.DrawnPlans;
import dsqlsim.workload.WorkloadSpec.TransactionSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Estimates whether orphaned row locks can cause an outage, from a sample of each transaction type. Most such locks are harmless, because
 * few requests need their rows. The estimate leaves the workloads unchanged.
 */
final class LockExposure {
    /** The sample is this many times larger than the expected requests, so that a sample without a conflict makes one unlikely. */
    private static final double OVERSAMPLING = 20;

    private static final int MIN_SAMPLE = 1_000;
    private static final int MAX_SAMPLE_ROWS = 1_000_000;

    /** A blocked transaction keeps its earlier locks. Those of so many transactions of each type count as orphaned too. */
    private static final int BLOCKED_HOLDERS = 4;

    /** A few unserved requests are an outage only if they continue for this long. */
    private static final double WINDOW_SECONDS = 10;

    /** A pool is assumed to have this share of its connections to spare. */
    private static final double SPARE_SHARE = 0.25;

    /** The shortest cycle of a closed-loop client without think time and work. */
    private static final double MIN_LATENCY_SECONDS = 0.002;

    /**
     * The future requests of a workload.
     *
     * @param plans a generator that the run does not use
     * @param loadFactor the product of the active load faults
     */
    record FutureLoad(WorkloadSpec spec, DrawnPlans plans, double loadFactor) {}

    private final List<FutureLoad> loads;
    private final boolean locksReads;
    private final double seconds;

    /** The strongest mode of each locked row. */
    private final Map<Integer, RowMode> locked = new HashMap<>(); // Looked up, never iterated.

    /** The locks are held for {@code seconds}. */
    LockExposure(List<FutureLoad> loads, List<OrphanedLocks> orphans, double seconds) {
        this.loads = loads;
        this.locksReads = orphans.get(0).locksReads();
        this.seconds = seconds;
        orphans.forEach(each -> lock(each.plan(), each.accesses()));
    }

    /** Returns the workloads in which more than a share of the requests may go unserved. */
    List<String> endangered(double toleratedShare, long lockTimeoutNanos) {
        List<Runnable> furtherLocks = new ArrayList<>();
        for (FutureLoad load : loads) {
            for (int kind = 0; kind < load.spec.transactions().size(); kind++) {
                blockedShare(load, kind, furtherLocks);
            }
        }
        if (furtherLocks.isEmpty()) {
            return List.of();
        }
        furtherLocks.forEach(Runnable::run);
        return loads.stream()
                .filter(each -> isEndangered(each, toleratedShare, lockTimeoutNanos))
                .map(each -> each.spec.name())
                .toList();
    }

    private boolean isEndangered(FutureLoad load, double toleratedShare, long lockTimeoutNanos) {
        WorkloadSpec spec = load.spec;
        double attemptsNanos = (double) Math.min(spec.timeoutNanos(), lockTimeoutNanos)
                * spec.retry().attempts();
        double waitSeconds = Math.min(seconds, Math.min(attemptsNanos, (double) spec.deadlineNanos()) / 1e9);
        double waiting = 0;
        for (int kind = 0; kind < spec.transactions().size(); kind++) {
            double rate = rate(load, kind);
            double blockedRate = rate * blockedShare(load, kind, new ArrayList<>());
            if (peak(blockedRate * WINDOW_SECONDS) > toleratedShare * rate * WINDOW_SECONDS) {
                return true;
            }
            waiting += blockedRate * waitSeconds;
        }
        // Each waiting client of a closed loop counts as unserved.
        return peak(waiting) > SPARE_SHARE * spec.connections().pool()
                || (spec.arrivals() instanceof ArrivalsSpec.Closed closed
                        && waiting > 0
                        && Math.max(1, peak(waiting)) > toleratedShare * closed.count());
    }

    /** Returns a count that a Poisson variable with this mean seldom exceeds. */
    private static double peak(double mean) {
        return mean + 3 * Math.sqrt(mean);
    }

    /** Returns the requests per second of a transaction type. It is an upper bound for a closed loop. */
    private static double rate(FutureLoad load, int kind) {
        List<TransactionSpec> mix = load.spec.transactions();
        double share = mix.get(kind).weight()
                / mix.stream().mapToDouble(TransactionSpec::weight).sum();
        return share * load.spec.arrivals().perSecond(MIN_LATENCY_SECONDS * 1e9) * load.loadFactor;
    }

    /** Returns the share of a type's requests that need a locked row. Adds actions that take the earlier locks of the first such requests. */
    private double blockedShare(FutureLoad load, int kind, List<Runnable> furtherLocks) {
        double wanted = Math.max(MIN_SAMPLE, OVERSAMPLING * rate(load, kind) * seconds);
        int sampled = 0;
        int blocked = 0;
        for (int rows = 0; sampled < wanted && rows < MAX_SAMPLE_ROWS; sampled++) {
            Plan plan = load.plans.plan(kind, sampled);
            int access = firstBlockedAccess(plan);
            if (access >= 0 && ++blocked <= BLOCKED_HOLDERS) {
                furtherLocks.add(() -> lock(plan, access));
            }
            rows += 1 + plan.accesses();
        }
        return (double) blocked / sampled;
    }

    /** Returns -1 if the transaction needs no locked row. */
    private int firstBlockedAccess(Plan plan) {
        for (int access = 0; access < plan.accesses(); access++) {
            RowMode held = locked.get(plan.rows[plan.index(access)]);
            if (held != null && conflicts(held, plan.verb(access).mode())) {
                return access;
            }
        }
        return -1;
    }

    private boolean conflicts(RowMode one, RowMode other) {
        return locksReads
                ? one.compareTo(RowMode.UPDATE) >= 0 || other.compareTo(RowMode.UPDATE) >= 0
                : one.conflictsWith(other);
    }

    private void lock(Plan plan, int accesses) {
        for (int access = 0; access < accesses; access++) {
            int index = plan.index(access);
            if (index < plan.newFrom) {
                locked.merge(
                        plan.rows[index],
                        plan.verb(access).mode(),
                        (one, other) -> one.compareTo(other) > 0 ? one : other);
            }
        }
    }
}
