package dsqlsim.metric;

import dsqlsim.measure.Recorder;
import dsqlsim.measure.SettledStates;
import dsqlsim.measure.counts.Tally;
import dsqlsim.measure.counts.Tally.Scope;
import dsqlsim.measure.downtime.FaultRecovery;
import dsqlsim.measure.plan.MeasurePlan;
import dsqlsim.metric.Metric.Argument;
import dsqlsim.metric.Metric.Restriction;
import dsqlsim.report.AbortSample;
import dsqlsim.report.Limit;
import dsqlsim.report.MeasuredRange;
import dsqlsim.report.SafetyResult;
import dsqlsim.vocabulary.MetricKey;
import dsqlsim.vocabulary.MetricName;
import dsqlsim.vocabulary.MetricPeriod;
import dsqlsim.vocabulary.MetricPeriod.PeriodType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The measures of a run that is over, by the names of the catalogue. */
public final class Measures {

    private final Recorder recorder;
    final List<SafetyResult> safety;
    /** US dollars a month; null if the run gives no estimate. */
    final Double cost;

    private final Map<PhaseClients, Tally> tallies = new HashMap<>(); // Looked up, never iterated.

    /** The factor on the tail of each percentile. */
    double tail = 1;
    /** True if the latency omits the waits for the first growth of a pool. */
    boolean inService;

    private record PhaseClients(Scope clients, int phase) {}

    /** Of what was recorded, what the safety checks found, and what a month would cost; null where nothing can be said of that. */
    public Measures(Recorder recorder, List<SafetyResult> safety, Double cost) {
        this.recorder = recorder;
        this.safety = List.copyOf(safety);
        this.cost = cost;
    }

    /** Returns a value in seconds, as a share, per second or as a number; null without a sample, infinite for a recovery that never came. */
    public Double value(MetricKey key) {
        return MetricCatalog.of(key).value(part(key));
    }

    /** Returns the values that a metric can have once the unfinished waits and requests have ended; null without a sample. */
    public MeasuredRange range(MetricKey key) {
        return MetricCatalog.of(key).range(part(key));
    }

    /** Returns the reason why the run did not observe a metric; empty if it did. A count of zero then proves nothing. */
    Optional<String> whyUnobserved(MetricKey key, boolean ofObjective) {
        Metric metric = MetricCatalog.of(key);
        RunPart part = part(key);
        int settled = recorder.phases.faultSettled(part.phase);
        String unsettled = settled < 0 ? "" : new SettledStates(recorder).whyUnsettled(settled, ofObjective);
        if (!unsettled.isEmpty()) {
            return Optional.of("no settled state: " + unsettled);
        }
        boolean absent = switch (metric.restriction()) {
            case ANY -> part.lengthNanos() == 0;
            case FAULTS -> !part.whole() && recorder.windows.of(part.fault()).isEmpty();
            case NONE -> false;
        };
        if (absent) {
            return Optional.of("the measured run has no phase '" + key.period().text() + "'");
        }
        // An abort rate can name a transaction type, and has no value without attempts.
        if (metric.takes(Argument.REGION_OR_WORKLOAD)
                && metric.unit() != Metric.Unit.SHARE
                && !recorder.clients.sentRequests(part.clients())) {
            return Optional.of("no client sent a request");
        }
        return key.name() == MetricName.VIOLATIONS && safety.isEmpty()
                ? Optional.of("the safety checks were off")
                : Optional.empty();
    }

    private RunPart part(MetricKey key) {
        int index = recorder.phases.find(key.period().text());
        if (index < 0) {
            throw new IllegalArgumentException("unknown phase " + key.period().text());
        }
        return new RunPart(this, recorder, key.arguments(), index);
    }

    /** Returns a value by its whole name, such as {@code abort-rate(api) during before}; null if this run has no such value. */
    public Double value(String name) {
        MetricKey key = MetricKey.parse(name).orElse(null);
        Metric metric = key == null ? null : MetricCatalog.find(key.label()).orElse(null);
        if (metric == null) {
            return null;
        }
        List<String> arguments = key.arguments();
        String phase = key.period().text();
        List<String> subjects = new ArrayList<>(recorder.plan.regions());
        subjects.addAll(metric.takes(Argument.EVENT) ? MetricCatalog.EVENTS : contentionArguments(metric));
        if (metric.takes(Argument.REGION_OR_WORKLOAD)) {
            recorder.plan.workloads().forEach(each -> subjects.add(each.name()));
        }
        boolean hasPhase = metric.restriction() == Restriction.FAULTS
                ? faultIds().contains(phase)
                : metric.restriction() != Restriction.NONE && recorder.phases.find(phase) >= 0;
        boolean known = arguments.size() <= metric.arguments().size()
                && (arguments.isEmpty() ? !metric.needsArgument() : subjects.contains(arguments.get(0)));
        return known
                        && (hasPhase || key.period().isWhole())
                        && whyUnobserved(key, false).isEmpty()
                ? value(key)
                : null;
    }

    /** Returns the two ends of the 95 % interval of an abort rate; empty without a sample. */
    public Optional<List<Double>> abortRateInterval(MetricKey key) {
        return ClientMetrics.aborts(part(key)).sample().map(AbortSample::interval);
    }

    /** Returns the samples that count against a limit; empty without samples, and unless it limits a share or a percentile. */
    public Optional<BadSamples> badSamples(Limit limit) {
        Metric metric = MetricCatalog.of(limit.metric());
        // Times are whole nanoseconds, so this makes a time at a strict limit count against it.
        boolean strict = metric.unit() == Metric.Unit.DURATION && !limit.holds(limit.bound());
        return metric.badSamples(judging(limit).part(limit.metric()), limit.bound() - (strict ? 1e-9 : 0));
    }

    /** Returns the measures that judge a limit. An objective on normal operation describes a system that has long been in service. */
    public Measures judging(Limit limit) {
        if (!limit.ofState() || !limit.period().is(PeriodType.BEFORE)) {
            return this;
        }
        Measures other = new Measures(recorder, safety, cost);
        other.inService = true;
        return other;
    }

    /** Returns these measures with other percentiles. With the factor 2, p99 stands for p98. */
    public Measures withTails(double factor) {
        Measures other = new Measures(recorder, safety, cost);
        other.tail = factor;
        return other;
    }

    /** Returns the transactions that the clients of a metric offered in its period. */
    public long offered(MetricKey key) {
        boolean ofClients = MetricCatalog.of(key).takes(Argument.REGION_OR_WORKLOAD);
        return part(ofClients ? key : key.about(List.of())).tally().offered;
    }

    /** The verdict of a safety check as results write it. */
    public String verdict(String check) {
        return check(check)
                .map(result -> result.verdict().name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .orElse("unknown");
    }

    /** The transactions or tables for which a metric is listed without being asked for. */
    List<String> contentionArguments(Metric metric) {
        return recorder.contention() == null
                ? List.of()
                : recorder.contention().argumentsOf(metric.name(), metric.takes(Metric.Argument.TABLE));
    }

    /** Returns the recovery from the first fault of a phase whose RTO is unknown; null without one. */
    FaultRecovery withUnknownRto(MetricPeriod period) {
        for (int fault : part(MetricKey.of(MetricName.RTO).in(period)).faults()) {
            FaultRecovery recovery = recorder.recoveries().of(fault);
            if (recovery.unknown() != null) {
                return recovery;
            }
        }
        return null;
    }

    /** Judges the outages of each fault that a limit on the downtime covers against its bound. */
    List<JudgedDowntime> downtimesAgainst(Limit limit) {
        long nanos = Math.round(limit.bound() * 1e9) - (limit.holds(limit.bound()) ? 0 : 1);
        return RecoveryMetrics.against(part(limit.metric()), limit.name() == MetricName.RTO, nanos);
    }

    /** The ids of the scenario's faults, and of the operations that were measured like faults. */
    List<String> faultIds() {
        List<String> ids = new ArrayList<>();
        for (int fault = 0; fault < recorder.plan.faults().size(); fault++) {
            MeasurePlan.FaultEntry entry = recorder.plan.faults().get(fault);
            if (entry.order() == null || !recorder.windows.of(fault).isEmpty()) {
                ids.add(entry.id());
            }
        }
        return ids;
    }

    /** The findings of a safety check; empty if it did not run. */
    Optional<SafetyResult> check(String id) {
        return safety.stream().filter(result -> result.check().equals(id)).findFirst();
    }

    /** Sums over workloads merge histograms: once is enough. */
    Tally tally(Scope clients, int phase) {
        return tallies.computeIfAbsent(
                new PhaseClients(clients, phase), part -> recorder.clients.of(part.clients, part.phase));
    }
}
