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
import dsqlsim.report.MeasuredRange;
import dsqlsim.report.SafetyResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The measures of a run that is over, by the names of the catalogue. */
public final class Measures {
    private static final Pattern NAME = Pattern.compile("([^( ]+)(?:\\((.+)\\))?(?: during (.+))?");

    private final Recorder recorder;
    final List<SafetyResult> safety;
    /** US dollars a month; null if the run gives no estimate. */
    final Double cost;

    private final Map<PhaseClients, Tally> tallies = new HashMap<>(); // Looked up, never iterated.

    /** The factor on the tail of each percentile. */
    double tail = 1;

    private record PhaseClients(Scope clients, int phase) {}

    /** Of what was recorded, what the safety checks found, and what a month would cost; null where nothing can be said of that. */
    public Measures(Recorder recorder, List<SafetyResult> safety, Double cost) {
        this.recorder = recorder;
        this.safety = List.copyOf(safety);
        this.cost = cost;
    }

    /**
     * The value of a metric, in seconds, 0..1, per second or as a number; null when there was no sample, infinite for a
     * recovery that never came.
     *
     * @param arguments region or workload, and operation, as {@link Metric#arguments} says
     * @param phase {@code whole}, {@code before}, a fault's id, {@code recovery} or {@code settled} and that id, or {@code after}
     */
    public Double value(String metric, List<String> arguments, String phase) {
        return metric(metric).value(part(arguments, phase));
    }

    /** Returns the values that a metric can have once the unfinished waits and requests have ended; null without a sample. */
    public MeasuredRange range(String metric, List<String> arguments, String phase) {
        return metric(metric).range(part(arguments, phase));
    }

    /** Returns the reason why the run did not observe a metric; empty if it did. A count of zero then proves nothing. */
    Optional<String> whyUnobserved(String name, List<String> arguments, String phase) {
        Metric metric = metric(name);
        RunPart part = part(arguments, phase);
        int settled = recorder.phases.faultSettled(part.phase);
        String unsettled = settled < 0 ? "" : new SettledStates(recorder).whyUnsettled(settled);
        if (!unsettled.isEmpty()) {
            return Optional.of("no settled state: " + unsettled);
        }
        boolean absent = switch (metric.restriction()) {
            case ANY -> part.lengthNanos() == 0;
            case FAULTS -> !part.whole() && recorder.windows.of(part.fault()).isEmpty();
            case NONE -> false;
        };
        if (absent) {
            return Optional.of("the measured run has no phase '" + phase + "'");
        }
        // An abort rate can name a transaction type, and has no value without attempts.
        if (metric.takes(Argument.REGION_OR_WORKLOAD)
                && metric.unit() != Metric.Unit.SHARE
                && !recorder.clients.sentRequests(part.clients())) {
            return Optional.of("no client sent a request");
        }
        return name.equals("violations") && safety.isEmpty()
                ? Optional.of("the safety checks were off")
                : Optional.empty();
    }

    private static Metric metric(String name) {
        return MetricCatalog.find(name).orElseThrow(() -> new IllegalArgumentException("unknown metric " + name));
    }

    private RunPart part(List<String> arguments, String phase) {
        int index = recorder.phases.find(phase);
        if (index < 0) {
            throw new IllegalArgumentException("unknown phase " + phase);
        }
        return new RunPart(this, recorder, arguments, index);
    }

    /** Returns a value by its whole name, such as {@code abort-rate(api) during before}; null if this run has no such value. */
    public Double value(String name) {
        Matcher parts = NAME.matcher(name);
        Metric metric = parts.matches() ? MetricCatalog.find(parts.group(1)).orElse(null) : null;
        if (metric == null) {
            return null;
        }
        List<String> arguments =
                parts.group(2) == null ? List.of() : List.of(parts.group(2).split(", *"));
        String phase = parts.group(3) == null ? "whole" : parts.group(3);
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
                        && (hasPhase || phase.equals("whole"))
                        && whyUnobserved(metric.name(), arguments, phase).isEmpty()
                ? value(metric.name(), arguments, phase)
                : null;
    }

    /** Returns the two ends of the 95 % interval of the metric {@code abort-rate}; empty without a sample. */
    public Optional<List<Double>> abortRateInterval(List<String> arguments, String phase) {
        RunPart part = part(arguments, phase);
        return ClientMetrics.aborts(part).sample().map(AbortSample::interval);
    }

    /** Returns the samples that count against a limit on a metric; empty without samples, and unless it is a share or a percentile. */
    public Optional<BadSamples> badSamples(String metric, List<String> arguments, String phase, double limit) {
        return metric(metric).badSamples(part(arguments, phase), limit);
    }

    /** Returns these measures with other percentiles. With the factor 2, p99 stands for p98. */
    public Measures withTails(double factor) {
        Measures other = new Measures(recorder, safety, cost);
        other.tail = factor;
        return other;
    }

    /** Returns the transactions that a region or workload offered in a phase. */
    public long offered(List<String> arguments, String phase) {
        return part(arguments, phase).tally().offered;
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
    FaultRecovery withUnknownRto(String phase) {
        for (int fault : part(List.of(), phase).faults()) {
            FaultRecovery recovery = recorder.recoveries().of(fault);
            if (recovery.unknown() != null) {
                return recovery;
            }
        }
        return null;
    }

    /** Returns the least value of {@code rto} or {@code endpoint-rto} that the intervals between requests allow. */
    double resolvedRto(String metric, List<String> arguments, String phase) {
        return RecoveryMetrics.resolvedRto(part(arguments, phase), metric.equals("rto"));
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
