package dsqlsim.run.internal.scale;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.measure.internal.SampleWeights;
import dsqlsim.report.RunEstimate.ShortenedPeriod;
import dsqlsim.scenario.Scenario;
import dsqlsim.txn.Observer;
import dsqlsim.txn.Plan;
import dsqlsim.txn.Verb;
import dsqlsim.workload.Script.StepSpec;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.workload.WorkloadSpec.TransactionSpec;
import java.util.ArrayList;
import java.util.List;

/** Watches an estimate for what its samples can hide: a rare transaction type that blocks others, and a backlog of replication. */
public final class SampleWatch implements Observer {
    private static final long SECOND = 1_000_000_000L;

    /** A type must hold locks in this many sampled seconds. A single transaction can block only requests that have no weight. */
    private static final int MIN_SECONDS = 3;

    /** Replication is held back if its lag exceeds twice the highest lag before the first fault by this much. */
    private static final long HELD_NANOS = SECOND / 2;

    /**
     * A transaction type that can hold locks during client work.
     *
     * @param arrivals the times at which such a transaction arrived, at least a second apart
     */
    private record LockingType(int workload, int kind, String name, List<Long> arrivals) {}

    /** A locking type of which the samples have too few transactions. If it {@code occurred}, each of those counts many times. */
    record RareType(String name, boolean occurred) {}

    private record HeldSpan(long fromNanos, long toNanos) {}

    private final Scenario copy;
    private final List<LockingType> lockingTypes = new ArrayList<>();
    private final List<HeldSpan> held = new ArrayList<>();
    private boolean faultBegan;
    private long usualLagNanos;

    public SampleWatch(Scenario copy, Family family) {
        this.copy = copy;
        // DSQL takes no locks.
        for (int i = 0; family != Family.DSQL && i < copy.workloads().size(); i++) {
            WorkloadSpec workload = copy.workloads().get(i);
            for (int kind = 0; kind < workload.transactions().size(); kind++) {
                TransactionSpec type = workload.transactions().get(kind);
                if (mayWorkWithLocks(type)) {
                    lockingTypes.add(new LockingType(i, kind, workload.name() + "/" + type.name(), new ArrayList<>()));
                }
            }
        }
    }

    private static boolean mayWorkWithLocks(TransactionSpec type) {
        if (type.script() == null) {
            return type.writes() + type.forUpdate() > 0 && type.work().mean() > 0;
        }
        boolean locked = false;
        for (StepSpec step : type.script().steps()) {
            if (locked && step.work() != null && step.work().mean() > 0) {
                return true;
            }
            locked |= step.rows().stream().anyMatch(each -> each.verb() != Verb.READ);
        }
        return false;
    }

    /** A step can be conditional, so only the plan shows whether one transaction works with locks. */
    private static boolean worksWithLocks(Plan plan) {
        boolean locked = false;
        for (int statement = 0; statement < plan.statements; statement++) {
            if (locked && plan.pauseBefore(statement) > 0) {
                return true;
            }
            for (int access = plan.from(statement); !locked && access < plan.to(statement); access++) {
                locked = plan.verb(access) != Verb.READ;
            }
        }
        return locked && plan.workNanos > 0;
    }

    @Override
    public void offered(int workload, int region, long transaction, Plan plan, long now) {
        for (LockingType type : lockingTypes) {
            List<Long> arrivals = type.arrivals;
            if (type.workload == workload
                    && type.kind == plan.kind
                    && (arrivals.isEmpty() || now - arrivals.get(arrivals.size() - 1) >= SECOND)
                    && worksWithLocks(plan)) {
                arrivals.add(now);
            }
        }
    }

    @Override
    public void injected(int fault, long now) {
        faultBegan = true;
    }

    @Override
    public void replicated(int region, long lagNanos, long now) {
        if (!faultBegan) {
            usualLagNanos = Math.max(usualLagNanos, lagNanos);
        } else if (lagNanos > 2 * usualLagNanos + HELD_NANOS) {
            long from = now - lagNanos;
            while (!held.isEmpty() && held.get(held.size() - 1).toNanos >= from) {
                from = Math.min(from, held.remove(held.size() - 1).fromNanos);
            }
            held.add(new HeldSpan(from, now));
        }
    }

    /** Returns true if time was skipped while a fault held replication back. The backlog then lacks the skipped commits. */
    boolean skippedBacklog(SampleWeights weights) {
        return weights.periods().stream()
                .anyMatch(period -> held.stream()
                        .anyMatch(each -> each.fromNanos / 1e9 < period.to() && each.toNanos / 1e9 > period.from()));
    }

    /** Returns the locking types that are too rare in the samples, or in a smaller load that thins them. */
    List<RareType> rareTypes(SampleWeights weights) {
        List<ShortenedPeriod> periods = weights.periods();
        List<RareType> rare = new ArrayList<>();
        for (LockingType type : lockingTypes) {
            if (periods.isEmpty() && copy.settings().scale().weight(type.workload, type.kind) == 1) {
                continue;
            }
            List<Long> sampled = type.arrivals.stream()
                    .filter(each -> periods.isEmpty() || weights.copies(each) > 1)
                    .toList();
            if (sampled.size() < MIN_SECONDS || !periods.stream().allMatch(each -> hasAny(each, sampled))) {
                boolean occurred = periods.isEmpty()
                        ? !sampled.isEmpty()
                        : periods.stream().anyMatch(each -> hasAny(each, type.arrivals));
                rare.add(new RareType(type.name, occurred));
            }
        }
        return rare;
    }

    private static boolean hasAny(ShortenedPeriod period, List<Long> times) {
        return times.stream().anyMatch(each -> each / 1e9 >= period.from() && each / 1e9 < period.to());
    }
}
