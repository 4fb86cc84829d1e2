package dsqlsim.run.estimate;

import dsqlsim.metric.Measures;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.Extent;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FaultEvidence.EvidenceGap;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.ObjectiveResult;
import dsqlsim.report.MeasuredRange;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunRole;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.run.conclude.Trial;
import dsqlsim.run.scale.LatencyMargin;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.Scenario.Expectation;
import dsqlsim.vocabulary.ConnectionLimit;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Withholds each verdict of an estimate that the exact run could reverse. */
public final class CloseCalls {

    private static final String SKIPPED = "service changed between two samples";

    /** The metrics that grow with a backlog of replication. */
    private static final String OF_BACKLOG =
            "replication-lag.*|stale-read-rate|versions-behind|rpo|lost|unavailable|overwritten";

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

    RunResult judged() {
        List<FaultResult> faults =
                VerdictRules.faults(sample.faults().stream().map(this::withGaps).toList(), RunRole.ALONE);
        List<ExpectationResult> expectations = new ArrayList<>();
        for (ExpectationResult each : sample.expectations()) {
            expectations.add(judged(each, expectations.size()));
        }
        return sample.judged(expectations, faults).toBuilder()
                .verdict(VerdictRules.run(sample.safety(), expectations, faults, sample.workloads()))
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
        String rto = whyRtoCanDiffer(fault, objective);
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

    private String whyRtoCanDiffer(FaultResult fault, ObjectiveResult objective) {
        Verdict sampled = objective.rtoVerdict();
        if (sampled == null || sampled == Verdict.UNKNOWN) {
            return null;
        }
        if (sampled == Verdict.MET && gaps.whyNoPass() != null) {
            return gaps.whyNoPass();
        }
        if (!staysOpen(fault) && VerdictRules.limit(objective.rto(), ranges.downtime(fault)) == Verdict.UNKNOWN) {
            return CopyDoubt.NEAR_LIMIT.clause();
        }
        String doubt = doubt(fault, sampled, objective.rto());
        return doubt == null && !holds(sampled, other -> rtoVerdict(other, fault)) ? CopyDoubt.QUOTAS.clause() : doubt;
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

    /** Returns true if the exact run can end the open outages of a sample, and then meet an expectation on the downtime. */
    private boolean mayRecoverInTime(Expectation stated, ExpectationResult found) {
        List<FaultResult> open = sample.faults().stream()
                .filter(each -> stated.phase().equals(Expectation.WHOLE)
                        || stated.phase().equals(each.id()))
                .filter(each -> Double.isInfinite(LongestOutage.downtimeSeconds(each)))
                .toList();
        // The downtime of a fault bounds only the expectations that cover all its clients.
        double least = open.stream()
                .filter(each ->
                        stated.metric().equals("rto") && stated.arguments().isEmpty())
                .mapToDouble(each -> ranges.downtime(each).least())
                .reduce(0, Math::max);
        return (open.stream().noneMatch(this::staysOpen) && isClose(MeasuredRange.atLeast(least), stated, found))
                || open.stream().anyMatch(each -> doubt(each, Verdict.MISSED, stated.value()) != null);
    }

    private boolean holds(Verdict verdict, Function<Trial.Judgements, Verdict> read) {
        return tests.computeIfAbsent(
                        verdict, key -> (key == Verdict.MET ? limits.tighter() : limits.looser()).map(rerun))
                .map(other -> read.apply(other) == verdict)
                .orElse(true);
    }

    private static Verdict rtoVerdict(Trial.Judgements of, FaultResult fault) {
        int index = of.faults().indexOf(fault.id());
        return index < 0 || of.objectives().get(index) == null
                ? Verdict.UNKNOWN
                : of.objectives().get(index).rtoVerdict();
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
        return !fault.rto().isEmpty()
                && (ranges.value("gave-up", List.of(), fault.id()) > 0
                        || ranges.value("latency.transaction.max", List.of(), fault.id()) > margin / 2);
    }

    private ExpectationResult judged(ExpectationResult found, int index) {
        Expectation stated = scenario.expectations().get(index);
        String gap = found.verdict() == Verdict.MET ? gaps.whyNoPass() : gaps.whyNoMiss();
        if (gap != null && found.verdict() != Verdict.UNKNOWN) {
            reasons.add(gap);
            return VerdictRules.closeCall(found);
        }
        MeasuredRange sampled = found.verdict() == Verdict.UNKNOWN
                ? null
                : measures.range(stated.metric(), stated.arguments(), stated.phase());
        Double value = sampled == null ? null : measures.value(stated.metric(), stated.arguments(), stated.phase());
        if (sampled == null || (value != null && value.isInfinite())) {
            boolean mayHaveRecovered = sampled != null
                    && stated.metric().endsWith("rto")
                    && (gaps.skippedChange() || mayRecoverInTime(stated, found));
            return mayHaveRecovered ? VerdictRules.closeCall(found) : found;
        }
        String unstable = whyUnstable(stated);
        if (unstable != null) {
            reasons.add(unstable);
            return VerdictRules.closeCall(found);
        }
        MeasuredRange range = ranges.range(stated, sampled);
        if (gaps.skippedBacklog() && stated.metric().matches(OF_BACKLOG)) {
            range = new MeasuredRange(range.least(), Double.POSITIVE_INFINITY);
            if (isClose(range, stated, found)) {
                reasons.add(SampleGaps.SKIPPED_BACKLOG);
            }
        }
        boolean doubtful = stated.metric().endsWith("rto")
                && sample.faults().stream().anyMatch(each -> doubt(each, found.verdict(), stated.value()) != null);
        return isClose(range, stated, found)
                        || doubtful
                        || gaps.skippedChange()
                        || !holds(
                                found.verdict(),
                                other -> other.expectations().get(index).verdict())
                ? VerdictRules.closeCall(found)
                : found;
    }

    /**
     * Returns the reason why no margin bounds a metric of the requests; null without one. The metric {@code rto} has its own tests.
     *
     * <p>An estimate and the exact run open connections at different times. That decides which ones are refused, and when a cached DNS
     * answer expires. In an almost full pool, a small difference in capacity decides how many requests fail.
     */
    private @Nullable String whyUnstable(Expectation stated) {
        if (weight == 1
                || stated.phase().equals("before")
                || stated.metric().matches("rto|violations|rpo|lost|unavailable|overwritten")) {
            return null;
        }
        if (sample.faults().stream()
                .anyMatch(each -> limits.sparesOpenConnections(each) || ranges.cacheExceedsMargin(each))) {
            return CopyDoubt.NEW_CONNECTIONS.clause();
        }
        if (!limits.isReal()
                && stated.metric().startsWith("latency.")
                && ScaleModel.untrustedFault(scenario).isPresent()) {
            return "slow requests can fail at the real load, and then have no latency";
        }
        return !limits.isReal() && limits.hasAlmostFullPool() && limits.poolUse() <= MetricRanges.STEADY_ERROR
                ? CopyDoubt.FULL_POOL.clause()
                : null;
    }

    private static boolean isClose(MeasuredRange range, Expectation stated, ExpectationResult found) {
        double nearest = Math.max(range.least(), Math.min(range.most(), stated.value()));
        boolean met = found.verdict() == Verdict.MET;
        return Stream.of(range.least(), nearest, range.most())
                .anyMatch(each -> stated.comparator().holds(each, stated.value()) != met);
    }
}
