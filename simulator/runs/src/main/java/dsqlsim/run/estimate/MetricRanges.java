package dsqlsim.run.estimate;

import dsqlsim.metric.Measures;
import dsqlsim.metric.Metric.Unit;
import dsqlsim.metric.MetricCatalog;
import dsqlsim.report.FaultResult;
import dsqlsim.report.MeasuredRange;
import dsqlsim.report.Outages;
import dsqlsim.report.RpoExposure;
import dsqlsim.report.RunResult;
import dsqlsim.run.conclude.MeasuredOutage;
import dsqlsim.run.scale.LoadEstimate;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.Scenario;
import dsqlsim.vocabulary.MetricKey;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.MetricName;
import dsqlsim.vocabulary.MetricPeriod;
import dsqlsim.vocabulary.MetricPeriod.PeriodType;
import java.util.List;
import java.util.Objects;

/** Bounds the figures of the exact run from those of an estimate. */
final class MetricRanges {
    /** The factor by which a downtime, a loss or a count of failures can differ in the exact run. */
    static final double ERROR = 1.5;

    /** The same for the figures of a steady load: latency, throughput, cost and the use of a pool. */
    static final double STEADY_ERROR = 1.15;

    /** The model need not keep an abort rate below this. */
    private static final double ABORT_ERROR = 0.002;

    private static final double DEVIATIONS = 3;

    /** The share of the requests of an outage that can fail in the exact run, although they only wait in the model. */
    private static final double STALLED_ERROR = 0.05;

    private final CopyLimits limits;
    private final Scenario scenario;
    private final RunResult sample;
    private final Measures measures;
    private final double weight;
    private final DnsCacheMargin cache;
    private final TimeRanges times;

    MetricRanges(CopyLimits limits, Measures measures, double weight, SampleGaps gaps) {
        this.limits = limits;
        this.scenario = limits.copy();
        this.sample = limits.result();
        this.measures = measures;
        this.weight = weight;
        this.cache = new DnsCacheMargin(scenario, sample);
        this.times = new TimeRanges(scenario, measures, gaps);
    }

    /** Returns the values that a metric can have in the exact run. */
    MeasuredRange range(MetricKey of, MeasuredRange sampled) {
        return new MeasuredRange(
                range(of, sampled.least()).least(),
                Double.isInfinite(sampled.most())
                        ? sampled.most()
                        : range(of, sampled.most()).most());
    }

    private MeasuredRange range(MetricKey of, double value) {
        return switch (of.kind()) {
            case DOWNTIME -> of.name() == MetricName.ENDPOINT_RTO ? downtime(value, 0) : rto(value);
            case RECOVERY_STEP -> downtime(value, 0);
            case SAFETY -> MeasuredRange.exactly(value);
            case EVENTS, CLUSTER_SIZE -> around(value, ERROR, 0);
            case DATA_LOSS -> {
                if (unit(of) == Unit.DURATION) {
                    yield rpo(value);
                }
                yield secondsAtRisk() > 0 ? commits(value, of) : around(value, ERROR, 0);
            }
            case COST -> around(value, STEADY_ERROR, 0);
            case THROUGHPUT, AVAILABILITY, ABORTS -> ofRequests(of, value);
            case UNCERTAIN_COMMITS, LATENCY, INTERNAL_WAIT, ANOMALIES -> rangeByUnit(of, value);
        };
    }

    private MeasuredRange rto(double seconds) {
        return rto(
                sample.faults(),
                seconds,
                sample.faults().stream()
                        .filter(each -> each.downtime().seconds() == seconds)
                        .mapToDouble(this::statedSeconds)
                        .min()
                        .orElse(0));
    }

    private static Unit unit(MetricKey of) {
        return MetricCatalog.of(of).unit();
    }

    private MeasuredRange ofRequests(MetricKey of, double value) {
        return switch (of.name()) {
            case THROUGHPUT -> throughput(of, value);
            case ABORT_RATE -> {
                List<Double> ends = measures.abortRateInterval(of).orElse(List.of(0.0, 1.0));
                // A few aborts in the sample do not show that the exact run has any.
                boolean few = count(value * measures.offered(of)).least() == 0;
                yield new MeasuredRange(
                        few ? 0 : ends.get(0) / ERROR, Math.min(1, ends.get(1) * STEADY_ERROR + ABORT_ERROR));
            }
            case AVAILABILITY, AVAILABILITY_TIME -> {
                MeasuredRange failed = share(1 - value, of);
                yield new MeasuredRange(Math.max(0, 1 - failed.most()), 1 - failed.least());
            }
            case RETRY_AMPLIFICATION -> {
                MeasuredRange retries = share(Math.max(0, value - 1), of);
                yield new MeasuredRange(Math.min(1, value) + retries.least(), 1 + retries.most() + ABORT_ERROR);
            }
            default -> rangeByUnit(of, value);
        };
    }

    /** The samples can hold few transactions of a rare workload, or none. */
    private MeasuredRange throughput(MetricKey of, double value) {
        double noise = DEVIATIONS * Math.sqrt(weight / measures.offered(of));
        double slack = value * (ERROR - 1) * (1 - value(of.named(MetricName.AVAILABILITY, null)));
        return Double.isInfinite(noise)
                ? new MeasuredRange(0, Double.POSITIVE_INFINITY)
                : around(value, Math.max(STEADY_ERROR, 1 + noise + noise * noise), slack);
    }

    private MeasuredRange rangeByUnit(MetricKey of, double value) {
        Unit unit = unit(of);
        // The sample lacks the extremes, and these counts cover only a part of the load or of the time.
        if ((of.statistic() != null && of.statistic().isExtreme())
                || of.name() == MetricName.STALE_READS
                || (unit == Unit.COUNT && of.period().is(PeriodType.SETTLED))) {
            return new MeasuredRange(value / ERROR, Double.POSITIVE_INFINITY);
        }
        if (unit != Unit.DURATION) {
            return unit == Unit.COUNT ? failures(value, of) : share(value, of);
        }
        return times.range(of, cachedShare(of));
    }

    /** Returns the share of the served requests that can meet a stale DNS answer in only one of the two runs. */
    private double cachedShare(MetricKey of) {
        if (weight == 1 || isSteady(of) || of.kind() != MetricKind.LATENCY) {
            return 0;
        }
        double requests = cache.staleSeconds()
                * measures.offered(of.in(MetricPeriod.WHOLE))
                / sample.run().simulated();
        return requests / Math.max(1, measures.offered(of) * value(of.named(MetricName.AVAILABILITY, null)));
    }

    private static boolean isSteady(MetricKey of) {
        return of.period().is(PeriodType.BEFORE) || of.period().is(PeriodType.SETTLED);
    }

    /** A sample that loses many commits shows that the exact run loses some. */
    private MeasuredRange rpo(double seconds) {
        boolean many = sample.faults().stream()
                .anyMatch(each -> each.rpo().transactions().size() > DEVIATIONS * DEVIATIONS);
        return new MeasuredRange(
                Math.max(many ? Math.min(seconds, Double.MIN_VALUE) : 0, (seconds - lagSeconds()) / ERROR),
                loss(Math.max(seconds, secondsAtRisk())).most());
    }

    private MeasuredRange commits(double affected, MetricKey of) {
        double inLag = lagSeconds()
                * measures.offered(of.in(MetricPeriod.WHOLE))
                / sample.run().simulated();
        double some = Math.min(1, count(affected).least());
        return new MeasuredRange(
                Math.max(some, count(Math.max(0, affected - inLag)).least()),
                count(Math.max(affected, inLag)).most());
    }

    /** Returns the exposure to replication lag. The timing of single commits decides how much of it a run loses. */
    private double lagSeconds() {
        return sample.faults().stream()
                .map(each -> each.findings().exposure())
                .filter(each -> each != null && each.cause().equals(RpoExposure.REPLICATION_LAG))
                .mapToDouble(RpoExposure::seconds)
                .reduce(0, Math::max);
    }

    private double secondsAtRisk() {
        return sample.faults().stream()
                .mapToDouble(each -> each.dataLoss().seconds())
                .reduce(0, Math::max);
    }

    private MeasuredRange share(double value, MetricKey of) {
        double offered = (double) Math.max(1, measures.offered(of));
        MeasuredRange range = failures(value * offered, of);
        return new MeasuredRange(range.least() / offered, range.most() / offered);
    }

    private MeasuredRange failures(double count, MetricKey of) {
        double seconds = sample.faults().stream()
                .mapToDouble(each -> each.downtime().seconds())
                .sum();
        double rate = isSteady(of)
                ? 0
                : measures.offered(of.in(MetricPeriod.WHOLE)) / sample.run().simulated();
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

    private MeasuredRange count(double value) {
        double noise = DEVIATIONS * Math.sqrt(value * weight);
        return new MeasuredRange(Math.max(0, value / ERROR - noise), value * ERROR + noise + DEVIATIONS * weight);
    }

    MeasuredRange downtime(FaultResult fault) {
        double seconds = fault.downtime().seconds();
        return cache.widened(
                fromFaultStart(fault, rtoByLoad(List.of(fault), seconds, statedSeconds(fault))),
                List.of(fault),
                seconds);
    }

    /** An outage that began late could have begun sooner, but not before the only fault. */
    private MeasuredRange fromFaultStart(FaultResult fault, MeasuredRange range) {
        double waited = Outages.longest(fault)
                .map(each -> MeasuredOutage.of(each).waitedSeconds())
                .orElse(0.0);
        if (fault.healed() == null || sample.faults().size() > 1 || waited == 0) {
            return range;
        }
        double whole = Math.max(waited, fault.healed() - fault.at());
        return new MeasuredRange(
                range.least(),
                Math.min(
                        range.most(),
                        downtime(fault.downtime().seconds() - waited + whole, whole)
                                .most()));
    }

    private MeasuredRange rto(List<FaultResult> faults, double seconds, double stated) {
        return cache.widened(rtoByLoad(faults, seconds, stated), faults, seconds);
    }

    /** Returns true if the age of a cached DNS answer can change an outage by more than the usual margin. */
    boolean cacheExceedsMargin(FaultResult fault) {
        return cache.exceeds(fault, ERROR - 1);
    }

    /** The real load has the timers of the exact run. Only its backlog keeps the wide margin. */
    private MeasuredRange rtoByLoad(List<FaultResult> faults, double seconds, double stated) {
        if (!limits.isReal()) {
            return downtime(seconds, stated);
        }
        double backlog = faults.stream()
                .flatMap(each -> each.rto().stream())
                .mapToDouble(each -> MeasuredOutage.backlogSeconds(each.parts()))
                .reduce(0, Math::max);
        MeasuredRange queued = around(Math.min(backlog, seconds - stated), ERROR, 0);
        MeasuredRange timed = around(
                Math.max(0, seconds - stated - backlog),
                ScaleModel.CLOSE_AT_REAL_LOAD,
                ScaleModel.SPARSE_ERROR_SECONDS);
        return new MeasuredRange(stated + queued.least() + timed.least(), stated + queued.most() + timed.most());
    }

    /** The stated length of a fault is the same in every run, so only the rest of a downtime has a margin. */
    static MeasuredRange downtime(double seconds, double stated) {
        MeasuredRange rest = around(seconds - stated, ERROR, ScaleModel.SPARSE_ERROR_SECONDS);
        return new MeasuredRange(stated + rest.least(), stated + rest.most());
    }

    /** The span of the lost commits can be short by the gaps between simulated commits. */
    MeasuredRange loss(double seconds) {
        double gaps = seconds == 0 ? 0 : 2 * DEVIATIONS / Math.max(1, LoadEstimate.rate(scenario));
        return new MeasuredRange(seconds / ERROR, seconds * ERROR + gaps);
    }

    private static MeasuredRange around(double value, double factor, double slack) {
        return new MeasuredRange(Math.max(0, (value - slack) / factor), value * factor + slack);
    }

    double value(MetricKey key) {
        return Objects.requireNonNullElse(measures.value(key), 0.0);
    }

    double statedSeconds(FaultResult fault) {
        return Outages.longest(fault)
                .map(each -> MeasuredOutage.of(each).statedSeconds(scenario))
                .orElse(0.0);
    }
}
