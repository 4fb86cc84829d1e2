package dsqlsim.run.estimate;

import dsqlsim.metric.Measures;
import dsqlsim.report.Caveat;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.Extent;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FaultEvidence.EvidenceGap;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.ObjectiveResult;
import dsqlsim.report.Limit;
import dsqlsim.report.LimitEvidence;
import dsqlsim.report.MeasuredRange;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunRole;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.run.conclude.Trial;
import dsqlsim.run.scale.LatencyMargin;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.Scenario;
import dsqlsim.vocabulary.ConnectionLimit;
import dsqlsim.vocabulary.MetricKey;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.MetricName;
import dsqlsim.vocabulary.MetricPeriod;
import dsqlsim.vocabulary.MetricPeriod.PeriodType;
import dsqlsim.vocabulary.TimeStatistic;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Adds a caveat to each verdict of an estimate that the exact run could reverse. */
public final class CloseCalls {

    private static final String SKIPPED = "service changed between two samples";

    /** Beside those of data loss, these metrics grow with a backlog of replication. */
    private static final List<MetricName> OF_BACKLOG =
            List.of(MetricName.REPLICATION_LAG, MetricName.STALE_READ_RATE, MetricName.VERSIONS_BEHIND);

    private final CopyLimits limits;
    private final SampleGaps gaps;
    private final Function<Scenario, Trial.Judgements> rerun;

    /** By the verdict that it tests, the run with other limits; empty if that verdict needs none. */
    private final Map<Verdict, Optional<Trial.Judgements>> tests = new TreeMap<>();

    private final Scenario scenario;
    private final RunResult sample;
    private final Measures measures;
    private final double weight;
    private final MetricRanges ranges;
    private final Set<String> reasons = new LinkedHashSet<>();

    /** {@code weight} is the most real transactions that a simulated one stands for. {@code rerun} runs a copy with other limits. */
    public CloseCalls(
            CopyLimits limits,
            Measures measures,
            double weight,
            SampleGaps gaps,
            Function<Scenario, Trial.Judgements> rerun) {
        this.limits = limits;
        this.gaps = gaps;
        this.rerun = rerun;
        this.scenario = limits.copy();
        this.sample = limits.result();
        this.measures = measures;
        this.weight = weight;
        this.ranges = new MetricRanges(limits, measures, weight, gaps);
    }

    /** {@code expected} is the evidence of the sample on its expectations. */
    RunResult judged(List<LimitEvidence> expected) {
        List<FaultResult> faults =
                VerdictRules.faults(sample.faults().stream().map(this::withGaps).toList(), RunRole.ALONE);
        Caveat closeCall = Caveat.noVerdict("only the exact run can decide");
        List<ExpectationResult> expectations = expected.stream()
                .map(each -> canDiffer(each) ? each.with(List.of(closeCall)) : each)
                .map(LimitEvidence::asExpectation)
                .toList();
        return sample.judged(expectations, faults).toBuilder()
                .verdict(VerdictRules.run(sample.safety(), expectations, faults, sample.workloads(), sample.limits()))
                .build();
    }

    /** Returns true if the run can differ from the exact one even though it skipped nothing. */
    boolean lacksControlRun() {
        return gaps.slowedSurge();
    }

    /** Returns a clause for each withheld objective, and for each gap of the samples that withheld an expectation. */
    List<String> reasons() {
        return List.copyOf(reasons);
    }

    /** Marks each half of a fault's objective on which the exact run can differ from the sample. */
    private FaultResult withGaps(FaultResult fault) {
        ObjectiveResult objective = fault.objective();
        if (objective == null) {
            return fault;
        }
        String rto = Limit.ofObjective(fault).stream()
                .filter(Limit::limitsDowntime)
                .findFirst()
                .map(half -> whyDowntimeCanDiffer(half, objective.rtoVerdict(), List.of(fault), ranges.downtime(fault)))
                .orElse(null);
        String rpo = whyRpoCanDiffer(fault, objective);
        if (gaps.whyNoPass() != null
                && (objective.rtoVerdict() == Verdict.MET || objective.rpoVerdict() == Verdict.MET)) {
            reasons.add(gaps.whyNoPass());
        }
        FaultResult marked = fault;
        if (rto != null) {
            reasons.add(rto);
            marked = marked.withGap(EvidenceGap.ESTIMATED_RTO);
        }
        if (rpo != null) {
            reasons.add(rpo);
            marked = marked.withGap(EvidenceGap.ESTIMATED_RPO);
        }
        return marked;
    }

    /** {@code range} is that of the exact run's downtime, which some faults cause. */
    private @Nullable String whyDowntimeCanDiffer(
            Limit limit, Verdict sampled, List<FaultResult> faults, MeasuredRange range) {
        if (sampled == Verdict.UNKNOWN) {
            return null;
        }
        if (sampled == Verdict.MET && gaps.whyNoPass() != null) {
            return gaps.whyNoPass();
        }
        boolean lasts = sampled == Verdict.MISSED && faults.stream().anyMatch(this::staysOpen);
        if (!lasts && VerdictRules.compare(limit, range) == Verdict.UNKNOWN) {
            return CopyDoubt.NEAR_LIMIT.clause();
        }
        return faults.stream()
                .map(each -> doubt(each, sampled, limit.bound()))
                .filter(Objects::nonNull)
                .findFirst()
                .orElseGet(() -> holds(sampled, limit) ? null : CopyDoubt.QUOTAS.clause());
    }

    private String whyRpoCanDiffer(FaultResult fault, ObjectiveResult objective) {
        boolean passes = objective.rpoVerdict() == Verdict.MET;
        if (passes && gaps.whyNoPass() == null && gaps.skippedBacklog()) {
            return SampleGaps.SKIPPED_BACKLOG;
        }
        Extent loss = fault.dataLoss();
        if (loss.is(ExtentKind.MEASURED)
                && VerdictRules.limit(objective.rpo(), ranges.loss(loss.seconds())) == Verdict.UNKNOWN) {
            return "the RPO is close to its limit";
        }
        return passes ? gaps.whyNoPass() : null;
    }

    /** Returns true if an outage has no end, and waiting cannot end it. Any other open outage can end sooner in the exact run. */
    private boolean staysOpen(FaultResult fault) {
        return Double.isInfinite(LongestOutage.downtimeSeconds(fault))
                && LongestOutage.of(sample, fault).isPersistent(fault);
    }

    /** Returns the downtime that an expectation can have in the exact run. Only one on all clients has the ranges of its faults. */
    private MeasuredRange downtime(LimitEvidence evidence, List<FaultResult> faults) {
        MetricKey metric = evidence.limit().metric();
        boolean ofFaults = metric.name() == MetricName.RTO
                && metric.arguments().isEmpty()
                && faults.stream()
                        .allMatch(each -> each.findings().observed() == null
                                && each.findings().rtoFrom() == null);
        if (ofFaults) {
            return faults.stream().map(ranges::downtime).reduce(MeasuredRange.exactly(0), MeasuredRange::max);
        }
        return evidence.value() == null ? MeasuredRange.atLeast(0) : ranges.range(metric, measures.range(metric));
    }

    private boolean holds(Verdict verdict, Limit limit) {
        return tests.computeIfAbsent(
                        verdict, key -> (key == Verdict.MET ? limits.tighter() : limits.looser()).map(rerun))
                .map(other -> other.of(limit.id()) == verdict)
                .orElse(true);
    }

    /** Returns the reason why a downtime can be quite different in the exact run; null without one. */
    private @Nullable String doubt(FaultResult fault, Verdict verdict, double limit) {
        if (gaps.skippedChange()) {
            return SKIPPED;
        }
        if (verdict == Verdict.MISSED && gaps.slowedSurge() && !mostlyFailed(fault, limit)) {
            return "the samples cannot separate the slowness of a surge from that of a fault";
        }
        if (weight == 1) {
            return null;
        }
        if (verdict == Verdict.MISSED) {
            if (CopyDoubt.requestSeconds(fault) <= limit && LongestOutage.downtimeSeconds(fault) > limit) {
                return CopyDoubt.NEW_CONNECTIONS.clause();
            }
            boolean overloaded = limits.poolUse() > MetricRanges.STEADY_ERROR;
            if (limits.hasAlmostFullPool() && !overloaded && !mostlyFailed(fault, limit)) {
                return CopyDoubt.FULL_POOL.clause();
            }
            LongestOutage outage = LongestOutage.of(sample, fault);
            // The test of the limits covers pools and quotas, but not the servers of a copy.
            boolean tested = limits.isReal()
                    || ConnectionLimit.ofSubject(outage.subject()).isPresent();
            boolean clear = outage.isPersistent(fault)
                    || overloaded
                    || ranges.statedSeconds(fault) > limit
                    || (outage.isQueue() ? tested : !outage.isContention());
            return clear ? null : CopyDoubt.QUEUE.clause();
        }
        return CopyDoubt.ofPass(limits, fault, limit, this::disturbs).stream()
                .findFirst()
                .map(CopyDoubt::clause)
                .orElse(null);
    }

    /** Returns true if most requests failed for longer than a limit. A pool that is slightly too small only delays most of them. */
    private static boolean mostlyFailed(FaultResult fault, double limit) {
        return fault.rto().stream()
                .map(FaultResult.RecoveryTime::downtime)
                .anyMatch(each -> each != null && each.failed() > 0.5 && each.failed() * each.total() > limit);
    }

    private boolean disturbs(FaultResult fault) {
        double margin = LatencyMargin.strictestNanos(scenario) / 1e9;
        MetricPeriod period = MetricPeriod.during(fault.id());
        return !fault.rto().isEmpty()
                && (ranges.value(MetricKey.of(MetricName.GAVE_UP).in(period)) > 0
                        || ranges.value(MetricKey.of(MetricName.LATENCY_TRANSACTION, TimeStatistic.MAX)
                                        .in(period))
                                > margin / 2);
    }

    /** Returns true if the exact run can give an expectation another verdict. */
    private boolean canDiffer(LimitEvidence evidence) {
        Limit limit = evidence.limit();
        Verdict sampled = evidence.verdict();
        if (sampled == Verdict.UNKNOWN) {
            return false;
        }
        if (limit.kind() == MetricKind.DOWNTIME) {
            List<FaultResult> faults = sample.faults().stream()
                    .filter(each -> limit.period().covers(each.id()))
                    .toList();
            return noted(whyDowntimeCanDiffer(limit, sampled, faults, downtime(evidence, faults)))
                    || (limit.name() != MetricName.RTO && noted(whyUnstable(limit)));
        }
        if (noted(sampled == Verdict.MET ? gaps.whyNoPass() : gaps.whyNoMiss())) {
            return true;
        }
        if (limit.name() == MetricName.SAFETY || evidence.range() == null) {
            return false; // The verdict of a check has no margin, and neither has a figure without an end.
        }
        if (noted(whyUnstable(limit))) {
            return true;
        }
        MeasuredRange range = ranges.range(limit.metric(), evidence.range());
        boolean backlog =
                gaps.skippedBacklog() && (limit.kind() == MetricKind.DATA_LOSS || OF_BACKLOG.contains(limit.name()));
        if (backlog && VerdictRules.compare(limit, MeasuredRange.atLeast(range.least())) != sampled) {
            return noted(SampleGaps.SKIPPED_BACKLOG);
        }
        return VerdictRules.compare(limit, range) != sampled || gaps.skippedChange() || !holds(sampled, limit);
    }

    /** Adds a reason to those of the estimate. Returns false for null. */
    private boolean noted(@Nullable String reason) {
        if (reason != null) {
            reasons.add(reason);
        }
        return reason != null;
    }

    /**
     * Returns the reason why no margin bounds a metric of the requests; null without one. The metric {@code rto} has its own tests.
     *
     * <p>An estimate and the exact run open connections at different times. That decides which ones are refused, and when a cached DNS
     * answer expires. In an almost full pool, a small difference in capacity decides how many requests fail.
     */
    private @Nullable String whyUnstable(Limit stated) {
        if (weight == 1
                || stated.period().is(PeriodType.BEFORE)
                || stated.kind() == MetricKind.SAFETY
                || stated.kind() == MetricKind.DATA_LOSS) {
            return null;
        }
        if (sample.faults().stream()
                .anyMatch(each -> limits.sparesOpenConnections(each) || ranges.cacheExceedsMargin(each))) {
            return CopyDoubt.NEW_CONNECTIONS.clause();
        }
        if (!limits.isReal()
                && stated.kind() == MetricKind.LATENCY
                && ScaleModel.untrustedFault(scenario).isPresent()) {
            return "slow requests can fail at the real load, and then have no latency";
        }
        return !limits.isReal() && limits.hasAlmostFullPool() && limits.poolUse() <= MetricRanges.STEADY_ERROR
                ? CopyDoubt.FULL_POOL.clause()
                : null;
    }
}
