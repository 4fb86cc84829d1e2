package dsqlsim.render.summary;

import dsqlsim.render.narrative.Chronology;
import dsqlsim.render.narrative.FaultClause;
import dsqlsim.render.narrative.FaultWords;
import dsqlsim.render.narrative.MetricWords;
import dsqlsim.render.narrative.WorstOutage;
import dsqlsim.report.AbortSample;
import dsqlsim.report.Extent;
import dsqlsim.report.FaultResult;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.PhaseResult;
import dsqlsim.report.WorkloadInterval;
import dsqlsim.report.WorkloadResult;
import dsqlsim.report.WorkloadResult.LatencyStats;
import dsqlsim.vocabulary.MetricKey;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.MetricPeriod;
import dsqlsim.vocabulary.MetricPeriod.PeriodType;
import dsqlsim.vocabulary.TimeStatistic;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Each workload of a case, before its fault and in one later state. Those are the phases of the deciding limit if it did not pass, and otherwise rows of the {@link IntervalTable}. */
final class CaseWorkloads {
    /** Fewer attempts say little about a state. */
    private static final int ATTEMPTS_MIN = 5;

    /** The kinds of limited figure that the table shows. */
    private static final List<MetricKind> OF_PHASES =
            List.of(MetricKind.LATENCY, MetricKind.ABORTS, MetricKind.THROUGHPUT);

    /** An abort rate has risen notably if it has doubled, and has gained this much beyond chance. */
    private static final double ABORT_RISE = 0.02;

    private static final double MEAN_RISE = 1.5;

    private static final double MEDIAN_RISE = 1.2;
    private static final double MEDIAN_SMALL_RISE = 1.03;

    /** Without an outage, a smaller rise is the main effect of a fault. */
    private static final double ONLY_RISE = 1.1;

    /** The mean of fewer transactions can rise that much by chance. */
    private static final int TRANSACTIONS_MIN = 200;

    /**
     * The figures of one workload in one period.
     *
     * @param whole the latency of whole transactions: those that write, unless the workload only reads
     * @param served the transactions that succeeded per second
     */
    record WorkloadState(
            String name,
            double from,
            double to,
            @Nullable Double abortRate,
            List<Double> abortInterval,
            long attempts,
            LatencyStats whole,
            LatencyStats commit,
            double served,
            boolean degraded) {}

    /** A workload with its two states. Without a fault that had an effect, it has only the first. */
    record WorkloadChange(
            WorkloadResult workload,
            @Nullable WorkloadState before,
            @Nullable WorkloadState after) {
        boolean hasMoreAborts() {
            return before != null
                    && after != null
                    && before.abortRate != null
                    && after.abortRate != null
                    && after.abortRate >= Math.max(2 * before.abortRate, before.abortRate + ABORT_RISE)
                    && !before.abortInterval.isEmpty()
                    && !after.abortInterval.isEmpty()
                    && after.abortInterval.getFirst() > before.abortInterval.getLast();
        }

        /** Returns the factor by which the mean latency rose. One late request can double a mean, so it is 0 unless the median rose too. */
        double slowdown() {
            if (before == null || after == null || before.whole.mean() == null || after.whole.mean() == null) {
                return 0;
            }
            double factor = after.whole.mean() / before.whole.mean();
            return after.whole.p50() >= (factor < MEAN_RISE ? MEDIAN_SMALL_RISE : MEDIAN_RISE) * before.whole.p50()
                            && factor > 1
                    ? factor
                    : 0;
        }

        /** Returns the later state, or else the only one. */
        @Nullable
        WorkloadState last() {
            return after == null ? before : after;
        }
    }

    private final RunResult run;
    private final @Nullable FaultResult fault;
    private final @Nullable MetricKey limited;
    private final boolean followsPhase;
    private final boolean coversWholeRun;
    private final List<WorkloadChange> changes;

    CaseWorkloads(RunResult run, @Nullable FaultResult fault, @Nullable LimitRow deciding) {
        this.run = run;
        this.fault = fault;
        this.limited = deciding == null ? null : deciding.metric();
        this.followsPhase = deciding != null
                && deciding.isUnmet()
                && limited != null
                && OF_PHASES.contains(limited.kind())
                && deciding.isAboutFaults()
                && phase(limited.period()).isPresent();
        this.coversWholeRun = !followsPhase
                && (fault == null || WorstOutage.hadNoEffect(run, run.faults()))
                && run.workloads().stream().anyMatch(each -> each.intervals().size() > 1);
        Chronology chronology = new Chronology(run);
        this.changes =
                run.workloads().stream().map(each -> change(chronology, each)).toList();
    }

    List<WorkloadChange> changes() {
        return changes;
    }

    boolean followsPhase() {
        return followsPhase;
    }

    /** Returns true if the figures join several periods, because no fault divides the run. They then join reads and writes too. */
    boolean coversWholeRun() {
        return coversWholeRun;
    }

    private Optional<PhaseResult> phase(MetricPeriod period) {
        return run.phases().stream()
                .filter(each -> each.name().equals(period.text()))
                .findFirst();
    }

    private Optional<WorkloadState> state(WorkloadResult workload, MetricPeriod period) {
        return phase(period)
                .flatMap(phase -> phase.workloads().stream()
                        .filter(each -> each.name().equals(workload.name()))
                        .findFirst()
                        .map(each -> state(
                                MetricWords.period(run, period).strip(),
                                phase.from(),
                                phase.to(),
                                each,
                                each.latency())));
    }

    private static WorkloadState state(
            String name, double from, double to, WorkloadResult of, Map<String, LatencyStats> latency) {
        long attempts = of.attempts().committed() + of.attempts().aborted().total();
        List<Double> interval = of.abortRate() == null
                ? List.of()
                : new AbortSample(attempts, of.abortRate(), (double) attempts).interval();
        return new WorkloadState(
                name,
                from,
                to,
                of.abortRate(),
                interval,
                attempts,
                whole(latency),
                stats(latency, WorkloadInterval.COMMIT),
                Objects.requireNonNullElse(of.throughput(), 0.0),
                false);
    }

    /** Returns the lowest figure before the faults of the workloads that a limit covers; empty if one of them has none. */
    Optional<Double> before(MetricKey key) {
        List<Double> figures = run.workloads().stream()
                .filter(each -> key.arguments().isEmpty()
                        || key.arguments().equals(List.of(each.name()))
                        || key.arguments().equals(List.of(each.region())))
                .map(each -> state(each, MetricPeriod.BEFORE)
                        .map(state -> figure(state, key))
                        .orElse(null))
                .toList();
        return figures.stream().anyMatch(Objects::isNull)
                ? Optional.empty()
                : figures.stream().min(Double::compare);
    }

    private static @Nullable Double figure(WorkloadState state, MetricKey key) {
        return switch (key.name()) {
            case ABORT_RATE -> state.abortRate;
            case LATENCY_COMMIT -> of(state.commit, key.statistic());
            case LATENCY_TRANSACTION -> of(state.whole, key.statistic());
            default -> null;
        };
    }

    static @Nullable Double of(LatencyStats times, TimeStatistic statistic) {
        return switch (statistic) {
            case P50 -> times.p50();
            case P90 -> times.p90();
            case P99 -> times.p99();
            case P99_9 -> times.p999();
            case MEAN -> times.mean();
            case MAX -> times.max();
        };
    }

    Optional<WorkloadChange> mostAborts() {
        return changes.stream()
                .filter(WorkloadChange::hasMoreAborts)
                .max(Comparator.comparingDouble(each -> each.after.abortRate - each.before.abortRate));
    }

    /** A phase with an outage has the waits of that outage in its mean, so it shows no lasting slowdown. */
    Optional<WorkloadChange> mostSlowed() {
        return followsPhase && hasOutage()
                ? Optional.empty()
                : changes.stream().filter(this::isSlowed).max(Comparator.comparingDouble(WorkloadChange::slowdown));
    }

    /** A load that fails by itself becomes slower without any fault. */
    boolean isSlowed(WorkloadChange of) {
        if (of.workload.outageWithoutFault() != null) {
            return false;
        }
        return of.slowdown() >= MEAN_RISE
                || (of.slowdown() >= ONLY_RISE
                        && !hasOutage()
                        && Math.min(of.before.whole.count(), of.after.whole.count()) >= TRANSACTIONS_MIN);
    }

    boolean hasOutage() {
        return run.faults().stream().anyMatch(each -> !each.downtime().equals(Extent.of(0, true)));
    }

    private WorkloadChange change(Chronology chronology, WorkloadResult workload) {
        if (followsPhase) {
            return new WorkloadChange(
                    workload,
                    state(workload, MetricPeriod.BEFORE).orElse(null),
                    state(workload, limited.period()).orElse(null));
        }
        List<StateRow> rows = StateRow.of(chronology, workload);
        if (fault == null || rows.isEmpty() || WorstOutage.hadNoEffect(run, run.faults())) {
            Map<String, LatencyStats> latency = rows.size() == 1 && !coversWholeRun
                    ? rows.getFirst().interval().latency()
                    : workload.latency();
            return new WorkloadChange(
                    workload, state("", run.run().warmup(), run.run().simulated(), workload, latency), null);
        }
        double first = run.faults().stream().mapToDouble(FaultResult::at).min().orElseThrow();
        return new WorkloadChange(
                workload,
                longest(rows, each -> each.interval().to() <= first)
                        .map(CaseWorkloads::state)
                        .orElse(null),
                later(rows).map(CaseWorkloads::state).orElse(null));
    }

    /** Returns the longest period with service under the fault, or else after it. A limit on the time after the fault reverses that order. */
    private Optional<StateRow> later(List<StateRow> all) {
        List<StateRow> rows = all.stream()
                .filter(each -> each.interval().service() != WorkloadInterval.IntervalService.OUTAGE
                        && each.interval().attempts() >= ATTEMPTS_MIN)
                .filter(each -> middle(each) > fault.at())
                .toList();
        double next = run.faults().stream()
                .filter(each -> !FaultWords.isResponse(each) && each.at() > fault.at())
                .mapToDouble(FaultResult::at)
                .min()
                .orElse(Double.POSITIVE_INFINITY);
        double end = fault.healed() == null || !FaultClause.lasts(fault) ? next : Math.min(next, fault.healed());
        boolean afterFirst = limited != null
                && (limited.period().is(PeriodType.AFTER) || limited.period().is(PeriodType.RECOVERY));
        return longest(
                        rows,
                        each -> !afterFirst
                                && middle(each) < end
                                && (each.isServed() || each.isDegraded() || 2 * each.seconds() > end - fault.at()))
                .or(() -> longest(rows, each -> middle(each) < next))
                .or(() -> longest(rows, _ -> true));
    }

    private static double middle(StateRow row) {
        return (row.interval().from() + row.interval().to()) / 2;
    }

    private static Optional<StateRow> longest(List<StateRow> rows, Predicate<StateRow> wanted) {
        return rows.stream().filter(wanted).max(Comparator.comparingDouble(StateRow::seconds));
    }

    private static WorkloadState state(StateRow row) {
        WorkloadInterval of = row.interval();
        long succeeded = row.latency(WorkloadInterval.READ).count()
                + row.latency(WorkloadInterval.WRITE).count();
        return new WorkloadState(
                row.state(),
                of.from(),
                of.to(),
                of.abortRate(),
                of.abortRateInterval(),
                of.attempts(),
                whole(of.latency()),
                row.latency(WorkloadInterval.COMMIT),
                succeeded / row.seconds(),
                row.isDegraded());
    }

    private static LatencyStats whole(Map<String, LatencyStats> latency) {
        return Stream.of(WorkloadInterval.WRITE, WorkloadInterval.READ, "transaction")
                .map(key -> stats(latency, key))
                .filter(each -> each.mean() != null)
                .findFirst()
                .orElse(LatencyStats.NONE);
    }

    private static LatencyStats stats(Map<String, LatencyStats> latency, String key) {
        return latency.getOrDefault(key, LatencyStats.NONE);
    }
}
