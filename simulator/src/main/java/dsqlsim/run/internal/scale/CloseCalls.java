package dsqlsim.run.internal.scale;

import dsqlsim.measure.Measures;
import dsqlsim.measure.Metric;
import dsqlsim.measure.Metric.Unit;
import dsqlsim.measure.MetricCatalog;
import dsqlsim.report.Contention.TransactionAborts;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.ObjectiveResult;
import dsqlsim.report.Judge;
import dsqlsim.report.MeasuredRange;
import dsqlsim.report.RunResult;
import dsqlsim.report.SettledState;
import dsqlsim.report.Verdict;
import dsqlsim.report.internal.ConnectionLimit;
import dsqlsim.report.internal.Outages;
import dsqlsim.report.internal.RecoveryPhase;
import dsqlsim.run.Trial;
import dsqlsim.run.internal.LatencyMargin;
import dsqlsim.run.internal.MeasuredOutage;
import dsqlsim.run.internal.RefusedConnections;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.Scenario.Expectation;
import dsqlsim.workload.RoutingSpec;
import dsqlsim.workload.WorkloadSpec;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.commons.math3.util.FastMath;
import org.jspecify.annotations.Nullable;

/** Withholds each verdict of an estimate that the exact run could reverse. */
public final class CloseCalls {
    /** The factor by which a downtime, a loss or a count of failures can differ in the exact run. */
    private static final double ERROR = 1.5;

    /** The same for the figures of a steady load: latency, throughput, cost and the use of a pool. */
    private static final double STEADY_ERROR = 1.15;

    /** The model need not keep an abort rate below this. */
    private static final double ABORT_ERROR = 0.002;

    /** Failures form outages by chance from this part of the tolerated share on. */
    private static final double NOTABLE_PART = 0.25;

    private static final double DEVIATIONS = 3;

    /** The share of the requests of an outage that can fail in the exact run, although they only wait in the model. */
    private static final double STALLED_ERROR = 0.05;

    /** A lost packet can stall requests for this long. A sample has too few packets to show that. */
    private static final long RARE_STALL_NANOS = 400_000_000L;

    private static final String BY_CHANCE = "the result depends on when a pool opens a connection";
    private static final String FULL_POOL = "a pool is almost fully used";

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
    }

    /** Returns true if the exact run could reverse a copy's pass of its objectives. The caller has tested the copy's limits. */
    public static boolean doubtsPass(CopyLimits limits, double weight) {
        CloseCalls calls = new CloseCalls(limits, null, weight, SampleGaps.NONE, null);
        calls.tests.put(Verdict.MET, Optional.empty());
        calls.sample.faults().forEach(calls::judged);
        return !calls.reasons.isEmpty();
    }

    RunResult judged() {
        List<FaultResult> faults = sample.faults().stream().map(this::judged).toList();
        List<ExpectationResult> expectations = new ArrayList<>();
        for (ExpectationResult each : sample.expectations()) {
            expectations.add(judged(each, expectations.size()));
        }
        return sample.judged(expectations, faults).toBuilder()
                .verdict(Judge.run(sample.safety(), expectations, faults, sample.workloads()))
                .build();
    }

    /** Returns a clause for each withheld objective, and for each gap of the samples that withheld an expectation. */
    List<String> reasons() {
        return List.copyOf(reasons);
    }

    private FaultResult judged(FaultResult fault) {
        ObjectiveResult objective = fault.objective();
        if (objective == null) {
            return fault;
        }
        if (gaps.whyNoPass() != null
                && (objective.rtoVerdict() == Verdict.MET || objective.rpoVerdict() == Verdict.MET)) {
            reasons.add(gaps.whyNoPass());
            return judged(Judge.closeCall(
                    fault, objective.rtoVerdict() == Verdict.MET, objective.rpoVerdict() == Verdict.MET));
        }
        String rto = null;
        if (objective.rto() != null && objective.rtoVerdict() != Verdict.UNKNOWN) {
            boolean close = Double.isFinite(LongestOutage.downtimeSeconds(fault))
                    && Judge.limit(objective.rto(), downtime(fault)) == Verdict.UNKNOWN;
            rto = close ? "the RTO is close to its limit" : doubt(fault, objective.rtoVerdict(), objective.rto());
            if (rto == null && !holds(objective.rtoVerdict(), other -> rtoVerdict(other, fault))) {
                rto = "the verdict depends on the pools and quotas of the smaller copy";
            }
        }
        boolean rpo = Judge.limit(objective.rpo(), loss(fault.dataLoss().seconds())) == Verdict.UNKNOWN
                && fault.dataLoss().is(ExtentKind.MEASURED);
        if (rto != null) {
            reasons.add(rto);
        }
        boolean unbounded = gaps.skippedBacklog() && objective.rpoVerdict() == Verdict.MET;
        if (rpo || unbounded) {
            reasons.add(unbounded ? SampleGaps.SKIPPED_BACKLOG : "the RPO is close to its limit");
        }
        return Judge.closeCall(fault, rto != null, rpo || unbounded);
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

    private double statedSeconds(FaultResult fault) {
        return Outages.longest(fault)
                .map(each -> MeasuredOutage.of(each).statedSeconds(scenario))
                .orElse(0.0);
    }

    /** Returns the reason why a downtime can be quite different in the exact run; null without one. */
    private @Nullable String doubt(FaultResult fault, Verdict verdict, double limit) {
        if (gaps.skippedChange()) {
            return SKIPPED;
        }
        if (weight == 1) {
            return null;
        }
        if (verdict == Verdict.MISSED) {
            if (requestSeconds(fault) <= limit && LongestOutage.downtimeSeconds(fault) > limit) {
                return BY_CHANCE;
            }
            boolean overloaded = limits.poolUse() > STEADY_ERROR;
            if (limits.hasAlmostFullPool() && !overloaded && !mostlyFailed(fault, limit)) {
                return FULL_POOL;
            }
            LongestOutage outage = LongestOutage.of(sample, fault);
            // The test of the limits covers pools and quotas, but not the servers of a copy.
            boolean tested = limits.isReal()
                    || ConnectionLimit.ofSubject(outage.subject()).isPresent();
            boolean clear = outage.isPersistent(fault)
                    || overloaded
                    || statedSeconds(fault) > limit
                    || (outage.isQueue() ? tested : !outage.isContention());
            return clear ? null : "queues or conflicts caused the outage";
        }
        if (limits.hasAlmostFullPool()) {
            return FULL_POOL;
        }

        Optional<String> longer = limits.whyLonger(fault, limit);
        if (longer.isPresent()) {
            return longer.get();
        }
        double lasted = Objects.requireNonNullElse(fault.healed(), sample.run().simulated()) - fault.at();
        if (sparesOpenConnections(fault) && downtime(lasted, lasted).most() > limit) {
            return BY_CHANCE;
        }
        if (feelsRareStalls(scenario)) {
            return "a rare stall can exceed a timeout or the latency margin";
        }
        if (failsOften(fault)) {
            return "requests also fail outside the outages";
        }
        boolean uncovered = fault.objective() != null
                && sample.faults().stream().anyMatch(each -> each.objective() == null && disturbs(each));
        return uncovered ? "a fault without an objective may cause an outage" : null;
    }

    /** Returns true if a stall that a smaller load does not show can exceed a timeout or the latency margin. */
    public static boolean feelsRareStalls(Scenario scenario) {
        return LatencyMargin.strictestNanos(scenario) <= RARE_STALL_NANOS
                || scenario.workloads().stream()
                        .anyMatch(each -> Math.min(each.timeoutNanos(), each.deadlineNanos()) <= RARE_STALL_NANOS);
    }

    /** Returns true if most requests failed for longer than a limit. A pool that is slightly too small only delays most of them. */
    private static boolean mostlyFailed(FaultResult fault, double limit) {
        return fault.rto().stream()
                .map(FaultResult.RecoveryTime::downtime)
                .anyMatch(each -> each != null && each.failed() > 0.5 && each.failed() * each.total() > limit);
    }

    /** Returns the downtime of reads and writes; infinite if it has no end. */
    public static double requestSeconds(FaultResult fault) {
        return fault.rto().stream()
                .filter(each -> !each.operation().equals("connect"))
                .mapToDouble(each -> each.seconds() == null ? Double.POSITIVE_INFINITY : each.seconds())
                .reduce(0, Math::max);
    }

    private boolean sparesOpenConnections(FaultResult fault) {
        return scenario.faults().stream()
                .anyMatch(each -> each.id().equals(fault.id()) && RefusedConnections.sparesOpen(scenario, each));
    }

    /** A rare type can have no failure in the sample, so its abort rate counts too. */
    private boolean failsOften(FaultResult fault) {
        Double required = fault.objective() == null ? null : fault.objective().served();
        double notable = NOTABLE_PART
                * (1 - Objects.requireNonNullElse(required, scenario.settings().number("measure.served-share")));
        for (WorkloadSpec workload : scenario.workloads()) {
            int attempts =
                    Math.min(LoadEstimate.TIMELY_ATTEMPTS, workload.retry().attempts());
            for (TransactionAborts type : sample.contention().transactions()) {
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

    private boolean disturbs(FaultResult fault) {
        double margin = LatencyMargin.strictestNanos(scenario) / 1e9;
        return !fault.rto().isEmpty()
                && (measures == null
                        || value("gave-up", List.of(), fault.id()) > 0
                        || value("latency.transaction.max", List.of(), fault.id()) > margin / 2);
    }

    private ExpectationResult judged(ExpectationResult found, int index) {
        Expectation stated = scenario.expectations().get(index);
        String gap = found.verdict() == Verdict.MET ? gaps.whyNoPass() : gaps.whyNoMiss();
        if (gap != null && found.verdict() != Verdict.UNKNOWN) {
            reasons.add(gap);
            return Judge.closeCall(found);
        }
        if (found.value() == null || found.verdict() == Verdict.UNKNOWN) {
            return found;
        }
        if (dependsOnNewConnections(stated)) {
            reasons.add(BY_CHANCE);
            return Judge.closeCall(found);
        }
        MeasuredRange range = range(stated, found.value());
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
                ? Judge.closeCall(found)
                : found;
    }

    /**
     * An estimate and the exact run open connections at different times. If a connection is refused, requests fail, wait or move to
     * another region. The metric {@code rto} has its own test, which also considers the length of the fault.
     */
    private boolean dependsOnNewConnections(Expectation stated) {
        return weight > 1
                && !stated.phase().equals("before")
                && !stated.metric().matches("rto|violations|rpo|lost|unavailable|overwritten")
                && sample.faults().stream().anyMatch(this::sparesOpenConnections);
    }

    private static boolean isClose(MeasuredRange range, Expectation stated, ExpectationResult found) {
        double nearest = Math.max(range.least(), Math.min(range.most(), stated.value()));
        boolean met = found.verdict() == Verdict.MET;
        return Stream.of(range.least(), nearest, range.most())
                .anyMatch(each -> stated.comparator().holds(each, stated.value()) != met);
    }

    /** Returns the values that a metric can have in the exact run. */
    private MeasuredRange range(Expectation of, double value) {
        return switch (of.metric()) {
            case "rto" ->
                rto(
                        sample.faults(),
                        value,
                        sample.faults().stream()
                                .filter(each -> each.downtime().seconds() == value)
                                .mapToDouble(this::statedSeconds)
                                .min()
                                .orElse(0));
            case "endpoint-rto", "failover-gap", "leader-gap", "time-to", "catch-up", "overload-time" ->
                downtime(value, 0);
            case "violations" -> MeasuredRange.exactly(value);
            case "events", "election-terms", "shards", "partitions" -> around(value, ERROR, 0);
            case "rpo" ->
                new MeasuredRange(
                        value / ERROR, loss(Math.max(value, secondsAtRisk())).most());
            case "lost", "unavailable", "overwritten" -> secondsAtRisk() > 0 ? count(value) : around(value, ERROR, 0);
            case "cost" -> around(value, STEADY_ERROR, 0);
            case "throughput" -> throughput(of, value);
            case "abort-rate" -> {
                List<Double> ends =
                        measures.abortRateInterval(of.arguments(), of.phase()).orElse(List.of(0.0, 1.0));
                yield new MeasuredRange(ends.get(0) / ERROR, Math.min(1, ends.get(1) * STEADY_ERROR + ABORT_ERROR));
            }
            case "availability", "availability-time" -> {
                MeasuredRange failed = share(1 - value, of);
                yield new MeasuredRange(Math.max(0, 1 - failed.most()), 1 - failed.least());
            }
            case "retry-amplification" -> {
                MeasuredRange retries = share(Math.max(0, value - 1), of);
                yield new MeasuredRange(Math.min(1, value) + retries.least(), 1 + retries.most() + ABORT_ERROR);
            }
            default -> rangeByUnit(of, value);
        };
    }

    /** The samples can hold few transactions of a rare workload, or none. */
    private MeasuredRange throughput(Expectation of, double value) {
        double noise = DEVIATIONS * Math.sqrt(weight / offered(of, of.phase()));
        double slack = value * (ERROR - 1) * (1 - value("availability", of));
        return Double.isInfinite(noise)
                ? new MeasuredRange(0, Double.POSITIVE_INFINITY)
                : around(value, Math.max(STEADY_ERROR, 1 + noise + noise * noise), slack);
    }

    private MeasuredRange rangeByUnit(Expectation of, double value) {
        String metric = of.metric();
        Unit unit = MetricCatalog.find(metric).orElseThrow().unit();
        // The sample lacks the extremes, and these counts cover only a part of the load or of the time.
        if (metric.endsWith(".max")
                || metric.endsWith(".p99.9")
                || metric.equals("stale-reads")
                || (unit == Unit.COUNT && of.phase().startsWith("settled "))) {
            return new MeasuredRange(value / ERROR, Double.POSITIVE_INFINITY);
        }
        if (unit != Unit.DURATION) {
            return unit == Unit.COUNT ? failures(value, of) : share(value, of);
        }
        double heartbeat =
                metric.startsWith("read-wait") ? scenario.settings().scale().heartbeatNanos() / 1e9 : 0;
        // A percentile jumps if the requests of an outage make up about as much as its tail.
        double factor = metric.endsWith(".p50") ? STEADY_ERROR : ERROR * ERROR;
        return new MeasuredRange(
                measures.withTails(ERROR).value(metric, of.arguments(), of.phase()) / factor - heartbeat,
                measures.withTails(1 / ERROR / factor).value(metric, of.arguments(), of.phase()) * factor + heartbeat);
    }

    private double secondsAtRisk() {
        return sample.faults().stream()
                .mapToDouble(each -> each.dataLoss().seconds())
                .reduce(0, Math::max);
    }

    private MeasuredRange share(double value, Expectation of) {
        double offered = (double) Math.max(1, offered(of, of.phase()));
        MeasuredRange range = failures(value * offered, of);
        return new MeasuredRange(range.least() / offered, range.most() / offered);
    }

    private MeasuredRange failures(double count, Expectation of) {
        boolean steady = of.phase().equals("before") || of.phase().startsWith("settled ");
        double seconds = sample.faults().stream()
                .mapToDouble(each -> each.downtime().seconds())
                .sum();
        double rate = steady ? 0 : offered(of, Expectation.WHOLE) / sample.run().simulated();
        // After a fault, reads succeed for up to two sparse heartbeats. Their commits then fail, although the real ones
        // only wait.
        double spurious = Math.min(
                seconds,
                2e-9
                        * scenario.settings().scale().heartbeatNanos()
                        * sample.faults().size());
        return new MeasuredRange(
                count(Math.max(0, count - rate * spurious)).least(),
                count(count).most() + (outwaits(seconds) ? 0 : STALLED_ERROR * rate * seconds));
    }

    /** Returns true if a downtime had the real load and heartbeats, and is clearly shorter than a request can wait for a connection. */
    private boolean outwaits(double seconds) {
        double nanos = downtime(seconds, 0).most() * 1e9;
        return limits.isReal()
                && scenario.settings().scale().heartbeatNanos() == 0
                && scenario.workloads().stream()
                        .allMatch(each -> nanos < (double) each.deadlineNanos()
                                && nanos / each.retry().attempts()
                                        < (double) each.connections().waitNanos());
    }

    private long offered(Expectation of, String phase) {
        boolean ofClients = MetricCatalog.find(of.metric()).orElseThrow().takes(Metric.Argument.REGION_OR_WORKLOAD);
        return measures.offered(ofClients ? of.arguments() : List.of(), phase);
    }

    private MeasuredRange count(double value) {
        double noise = DEVIATIONS * Math.sqrt(value * weight);
        return new MeasuredRange(Math.max(0, value / ERROR - noise), value * ERROR + noise + DEVIATIONS * weight);
    }

    /** An outage that began late could have begun sooner, but not before the only fault. */
    private MeasuredRange downtime(FaultResult fault) {
        double seconds = fault.downtime().seconds();
        MeasuredRange range = rto(List.of(fault), seconds, statedSeconds(fault));
        double waited = Outages.longest(fault)
                .map(each -> MeasuredOutage.of(each).waitedSeconds())
                .orElse(0.0);
        if (fault.healed() == null || sample.faults().size() > 1 || waited == 0) {
            return range;
        }
        double whole = Math.max(waited, fault.healed() - fault.at());
        return new MeasuredRange(
                range.least(),
                Math.min(range.most(), downtime(seconds - waited + whole, whole).most()));
    }

    /**
     * The real load has the timers of the exact run. Only the part of its downtime that depends on the load keeps the wide margin. That
     * includes the wait for a cached DNS answer, because skipped time changes its age.
     */
    private MeasuredRange rto(List<FaultResult> faults, double seconds, double stated) {
        if (!limits.isReal()) {
            return downtime(seconds, stated);
        }
        double backlog = faults.stream()
                .flatMap(each -> each.rto().stream())
                .mapToDouble(each -> MeasuredOutage.backlogSeconds(each.parts())
                        + Math.min(RecoveryPhase.DNS.secondsIn(each.parts()), dnsCacheSeconds()))
                .reduce(0, Math::max);
        MeasuredRange queued = around(Math.min(backlog, seconds - stated), ERROR, 0);
        MeasuredRange timed = around(
                Math.max(0, seconds - stated - backlog),
                ScaleModel.CLOSE_AT_REAL_LOAD,
                ScaleModel.SPARSE_ERROR_SECONDS);
        return new MeasuredRange(stated + queued.least() + timed.least(), stated + queued.most() + timed.most());
    }

    private double dnsCacheSeconds() {
        return scenario.workloads().stream()
                        .map(WorkloadSpec::routing)
                        .filter(each ->
                                each.by() != RoutingSpec.By.CLIENT || each.policy() == RoutingSpec.Policy.WEIGHTED)
                        .mapToLong(RoutingSpec::dnsTtlNanos)
                        .reduce(scenario.settings().nanos("aurora.dns-ttl"), Math::max)
                / 1e9;
    }

    /** The stated length of a fault is the same in every run, so only the rest of a downtime has a margin. */
    private static MeasuredRange downtime(double seconds, double stated) {
        MeasuredRange rest = around(seconds - stated, ERROR, ScaleModel.SPARSE_ERROR_SECONDS);
        return new MeasuredRange(stated + rest.least(), stated + rest.most());
    }

    /** The span of the lost commits can be short by the gaps between simulated commits. */
    private MeasuredRange loss(double seconds) {
        double gaps = seconds == 0 ? 0 : 2 * DEVIATIONS / Math.max(1, LoadEstimate.rate(scenario));
        return new MeasuredRange(seconds / ERROR, seconds * ERROR + gaps);
    }

    private static MeasuredRange around(double value, double factor, double slack) {
        return new MeasuredRange(Math.max(0, (value - slack) / factor), value * factor + slack);
    }

    private double value(String metric, Expectation of) {
        return value(metric, of.arguments(), of.phase());
    }

    private double value(String metric, List<String> arguments, String phase) {
        return Objects.requireNonNullElse(measures.value(metric, arguments, phase), 0.0);
    }
}
