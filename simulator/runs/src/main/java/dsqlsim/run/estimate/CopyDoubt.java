package dsqlsim.run.estimate;

import dsqlsim.fault.ConnectionFailure;
import dsqlsim.report.Contention.TransactionAborts;
import dsqlsim.report.FaultResult;
import dsqlsim.report.Limit;
import dsqlsim.report.Outages;
import dsqlsim.report.SettledState;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.run.scale.LatencyMargin;
import dsqlsim.run.scale.LoadEstimate;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.Scenario;
import dsqlsim.vocabulary.RecoveryPhase;
import dsqlsim.workload.WorkloadSpec;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.commons.math3.util.FastMath;
import org.jspecify.annotations.Nullable;

/**
 * The reasons not to trust a verdict of a smaller copy. This is the only list of them, and callers differ only in their response. An
 * estimate becomes unknown. A screened try, a range and an episode run again at full size. {@code FidelityLadder} confirms its deciding
 * run at full size, and also compares the forms of one seed, which no single run can do. The doubts about skipped time are in {@link SampleGaps}, because only an estimate skips time.
 */
public enum CopyDoubt {
    FULL_POOL,
    JOINED_OUTAGES,
    PACKET_LOSS,
    REFILL_RATE,
    NEW_CONNECTIONS,
    RARE_STALL,
    STRAY_FAILURES,
    UNCOVERED_FAULT,
    RETRY_STORM,
    UNTRUSTED_FAULT,
    QUOTAS,
    QUEUE,
    NEAR_LIMIT;

    /** Failures form outages by chance from this part of the tolerated share on. */
    private static final double NOTABLE_PART = 0.25;

    /** A lost packet can stall requests for this long. A copy has too few packets to show that. */
    private static final long RARE_STALL_NANOS = 400_000_000L;

    /** Returns the doubt as a clause. */
    public String clause() {
        return switch (this) {
            case FULL_POOL -> "a pool is almost fully used";
            case JOINED_OUTAGES -> "the real load can join several outages";
            case PACKET_LOSS -> "packet loss can stall more requests at the real load";
            case REFILL_RATE -> "the pools refill at the connection rate limit";
            case NEW_CONNECTIONS -> "the result depends on when a pool opens a connection";
            case RARE_STALL -> "a rare stall can exceed a timeout or the latency margin";
            case STRAY_FAILURES -> "requests also fail outside the outages";
            case UNCOVERED_FAULT -> "a fault without an objective may cause an outage";
            case RETRY_STORM -> "a server's queue can start a retry storm at the real load";
            case UNTRUSTED_FAULT -> "a smaller load cannot pass the fault";
            case QUOTAS -> "the verdict depends on the pools and quotas of the smaller copy";
            case QUEUE -> "queues or conflicts caused the outage";
            case NEAR_LIMIT -> "the RTO is close to its limit";
        };
    }

    /** Returns the doubts that every pass of a smaller load would have. A caller can then save its run. */
    public static Set<CopyDoubt> before(Scenario scenario) {
        Set<CopyDoubt> doubts = EnumSet.noneOf(CopyDoubt.class);
        UNTRUSTED_FAULT.addIf(ScaleModel.untrustedFault(scenario).isPresent(), doubts);
        NEW_CONNECTIONS.addIf(
                scenario.faults().stream().anyMatch(each -> each.lasts() && each.action() instanceof ConnectionFailure),
                doubts);
        RARE_STALL.addIf(
                scenario.limits().stream().anyMatch(Limit::limitsDowntime) && feelsRareStalls(scenario), doubts);
        return doubts;
    }

    /** Returns the doubts about a run that met its objectives. At the real load, only chance remains, which can start a retry storm. */
    public static Set<CopyDoubt> after(CopyLimits run) {
        Set<CopyDoubt> doubts = EnumSet.noneOf(CopyDoubt.class);
        RETRY_STORM.addIf(run.isNearRetryStorm(), doubts);
        if (!run.isReal()) {
            FULL_POOL.addIf(run.hasAlmostFullPool(), doubts);
            UNTRUSTED_FAULT.addIf(ScaleModel.untrustedFault(run.copy()).isPresent(), doubts);
            for (FaultResult fault : run.result().faults()) {
                run.copy()
                        .downtimeLimits(fault)
                        .forEach(each -> doubts.addAll(ofPass(
                                run, fault, each.bound(), other -> !other.rto().isEmpty())));
            }
        }
        return doubts;
    }

    /**
     * Returns the doubts about a pass that nothing will confirm, and that therefore needs more room. Even at the real load, sparse
     * heartbeats can decide whether clients have to fill another pool, and which connections an exhausted quota refuses.
     */
    public static Set<CopyDoubt> ofOnlyRun(CopyLimits run, double weight) {
        Set<CopyDoubt> doubts = after(run);
        QUOTAS.addIf(run.quotas().number() >= 1, doubts);
        REFILL_RATE.addIf(
                run.result().faults().stream()
                        .anyMatch(fault -> run.copy().downtimeLimits(fault).stream()
                                .anyMatch(each -> run.mayRefillTooSlowly(fault, each.bound()))),
                doubts);
        // An outage of new connections ends only when a pool happens to open one.
        NEW_CONNECTIONS.addIf(
                !run.isReal()
                        && run.result().faults().stream()
                                .anyMatch(each -> each.healed() == null
                                        && each.downtime().seconds()
                                                > requestSeconds(each) + ScaleModel.SPARSE_ERROR_SECONDS),
                doubts);
        MetricRanges ranges = new MetricRanges(run, null, weight, SampleGaps.NONE);
        NEAR_LIMIT.addIf(
                run.result().faults().stream()
                        .filter(each -> each.objective() != null)
                        .anyMatch(each -> VerdictRules.limit(each.objective().rto(), ranges.downtime(each))
                                        == Verdict.UNKNOWN
                                || VerdictRules.limit(
                                                each.objective().rpo(),
                                                ranges.loss(each.dataLoss().seconds()))
                                        == Verdict.UNKNOWN),
                doubts);
        return doubts;
    }

    /** Returns the doubts about a run at the real load, whose only change is sparse heartbeats. */
    public static Set<CopyDoubt> ofSparseRun(List<FaultResult> faults) {
        return faults.stream().anyMatch(Outages::isCloseCall) ? Set.of(NEAR_LIMIT) : Set.of();
    }

    /**
     * Returns the doubts about the downtime of a run without an objective. A copy saturates a little sooner than the real system.
     *
     * @param lastingPhase the recovery phase of an outage that lasted until the repair; null without one
     */
    public static Set<CopyDoubt> ofDowntime(List<FaultResult> faults, @Nullable String lastingPhase) {
        boolean saturated = faults.stream().anyMatch(each -> each.findings().failingLoad() != null)
                || RecoveryPhase.SATURATION.is(lastingPhase)
                || RecoveryPhase.CONNECTION_STORM.is(lastingPhase);
        return saturated ? Set.of(QUEUE) : Set.of();
    }

    /** Returns the doubts about a downtime within a limit. {@code disturbs} is true for a fault that may cause an outage at the real load. */
    static Set<CopyDoubt> ofPass(CopyLimits run, FaultResult fault, double limit, Predicate<FaultResult> disturbs) {
        Set<CopyDoubt> doubts = EnumSet.noneOf(CopyDoubt.class);
        FULL_POOL.addIf(run.hasAlmostFullPool(), doubts);
        JOINED_OUTAGES.addIf(!run.isReal() && run.joinedSeconds(fault) > limit, doubts);
        PACKET_LOSS.addIf(!run.isReal() && run.lossySeconds(fault) > limit, doubts);
        REFILL_RATE.addIf(
                !run.isReal() && (run.exhaustsBurst(fault, limit) || run.mayRefillTooSlowly(fault, limit)), doubts);
        double lasted =
                Objects.requireNonNullElse(fault.healed(), run.result().run().simulated()) - fault.at();
        NEW_CONNECTIONS.addIf(
                run.sparesOpenConnections(fault)
                        && MetricRanges.downtime(lasted, lasted).most() > limit,
                doubts);
        RARE_STALL.addIf(feelsRareStalls(run.copy()), doubts);
        STRAY_FAILURES.addIf(failsOften(run, fault), doubts);
        UNCOVERED_FAULT.addIf(
                fault.objective() != null
                        && run.result().faults().stream()
                                .anyMatch(each -> each.objective() == null && disturbs.test(each)),
                doubts);
        RETRY_STORM.addIf(run.isNearRetryStorm(), doubts);
        return doubts;
    }

    private void addIf(boolean applies, Set<CopyDoubt> doubts) {
        if (applies) {
            doubts.add(this);
        }
    }

    /** Returns true if a stall that a smaller load does not show can exceed a timeout or the latency margin. */
    private static boolean feelsRareStalls(Scenario scenario) {
        return LatencyMargin.strictestNanos(scenario) <= RARE_STALL_NANOS
                || scenario.workloads().stream()
                        .anyMatch(each -> Math.min(each.timeoutNanos(), each.deadlineNanos()) <= RARE_STALL_NANOS);
    }

    /** Returns the downtime of reads and writes; infinite if it has no end. */
    static double requestSeconds(FaultResult fault) {
        return fault.rto().stream()
                .filter(each -> !each.operation().equals("connect"))
                .mapToDouble(each -> each.seconds() == null ? Double.POSITIVE_INFINITY : each.seconds())
                .reduce(0, Math::max);
    }

    /** A rare type can have no failure in the sample, so its abort rate counts too. */
    private static boolean failsOften(CopyLimits run, FaultResult fault) {
        Double required = fault.objective() == null ? null : fault.objective().served();
        double notable = NOTABLE_PART
                * (1
                        - Objects.requireNonNullElse(
                                required, run.copy().settings().number("measure.served-share")));
        for (WorkloadSpec workload : run.copy().workloads()) {
            int attempts =
                    Math.min(LoadEstimate.TIMELY_ATTEMPTS, workload.retry().attempts());
            for (TransactionAborts type : run.result().contention().transactions()) {
                if (type.workload().equals(workload.name())
                        && type.abortRate() != null
                        && FastMath.pow(type.abortRate(), attempts) > notable) {
                    return true;
                }
            }
        }
        SettledState state = fault.findings().settled();
        // A later fault can end that period within the outage.
        return state != null
                && state.to() > fault.at() + fault.downtime().seconds()
                && state.workloads().stream()
                        .flatMap(each -> Stream.of(each.before(), each.after()))
                        .anyMatch(each -> each.served() != null && 1 - each.served() > notable);
    }
}
