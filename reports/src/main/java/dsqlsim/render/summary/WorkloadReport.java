package dsqlsim.render.summary;

import static dsqlsim.render.document.ComposedReport.Importance.BRIEF;
import static dsqlsim.render.document.ComposedReport.Importance.FULL;

import dsqlsim.render.document.ComposedReport.ReportBlock;
import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.document.ComposedReport.Section;
import dsqlsim.render.document.ReportTable;
import dsqlsim.render.document.TableOf;
import dsqlsim.render.narrative.FigureOverRuns;
import dsqlsim.render.narrative.VerdictWords;
import dsqlsim.render.narrative.WorstOutage;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.PhaseResult;
import dsqlsim.report.WorkloadResult;
import dsqlsim.report.WorkloadResult.LatencyStats;
import dsqlsim.text.Figures;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The section on workloads of a run's report. */
public final class WorkloadReport {
    /** The operations that the table of periods has. */
    private static final List<String> BY_PERIOD = List.of("commit", "transaction");

    private final RunResult result;
    private final List<PhaseOfWorkload> phases;

    public WorkloadReport(RunResult result) {
        this.result = result;
        this.phases = result.phases().stream()
                .flatMap(phase -> phase.workloads().stream().map(each -> new PhaseOfWorkload(phase, each)))
                .toList();
    }

    private record PhaseOfWorkload(PhaseResult phase, WorkloadResult workload) {}

    private record OperationLatency(String operation, LatencyStats stats) {}

    /** Such as {@code 1 in us-east-1a, 0 in us-east-1b}. */
    public static String byZone(Map<String, Integer> pool) {
        return String.join(
                ", ",
                pool.entrySet().stream()
                        .map(each -> Figures.count(each.getValue()) + " in " + each.getKey())
                        .toList());
    }

    public Section section() {
        List<ReportBlock> blocks = new ArrayList<>();
        result.workloads().stream()
                .filter(each -> !each.poolByZone().isEmpty())
                .forEach(each -> blocks.add(
                        new ReportText("Pool of " + each.name() + " by zone: " + byZone(each.poolByZone()))));
        blocks.add(totals());
        blocks.add(attempts());
        String scope = result.faults().stream().anyMatch(WorstOutage::isOpen) ? ", without unfinished requests" : "";
        result.workloads().forEach(each -> blocks.add(latencies("Client latency: " + each.name() + scope, of(each))));
        blocks.add(latencies("Wait times inside the database", all(result.waits())));
        return new Section("workloads", "Attempts and latency" + FigureOverRuns.firstRun(result), blocks);
    }

    /** A terminal has this table in place of the page's detailed ones. */
    private ReportTable totals() {
        TableOf<WorkloadResult> table = new TableOf<>(result.workloads())
                .name("whole run" + FigureOverRuns.firstRun(result), WorkloadResult::name)
                .count("offered", each -> each.transactions().offered())
                .count("failed", each -> each.transactions().gaveUp())
                .share("abort rate", WorkloadResult::abortRate);
        for (String operation : BY_PERIOD) {
            Function<WorkloadResult, LatencyStats> stats =
                    each -> each.latency().getOrDefault(operation, LatencyStats.NONE);
            table.duration(operation + " p50", stats.andThen(LatencyStats::p50))
                    .duration("p99", stats.andThen(LatencyStats::p99));
        }
        return table.table("Whole run").only(BRIEF);
    }

    private ReportTable attempts() {
        return new TableOf<>(result.workloads())
                .name("metric", WorkloadResult::name)
                .count("transactions", each -> each.transactions().offered())
                .count("failed transactions", each -> each.transactions().gaveUp())
                .share("success after retries", WorkloadResult::availability)
                .share("abort rate of the whole run", WorkloadResult::abortRate)
                .rate("throughput", WorkloadResult::throughput)
                .share("availability by time", WorkloadResult::availabilityTime)
                .count(
                        "transactions unfinished at the end",
                        each -> each.transactions().open())
                .figure("attempts per transaction", each -> Figures.ratio(each.retryAmplification()))
                .count("attempts", each -> each.attempts().total())
                .count("committed", each -> each.attempts().committed())
                .count(
                        "aborted: write conflict",
                        each -> each.attempts().aborted().occData())
                .count(
                        "aborted: schema change conflict",
                        each -> each.attempts().aborted().occCatalog())
                .count("aborted: deadlock", each -> each.attempts().aborted().deadlock())
                .count(
                        "aborted: transaction limit exceeded",
                        each -> each.attempts().aborted().limit())
                .count(
                        "aborted: snapshot too old",
                        each -> each.attempts().aborted().snapshotTooOld())
                .count("failed: unavailable", each -> each.attempts().failed().unavailable())
                .count("failed: connection", each -> each.attempts().failed().connection())
                .count("failed: timeout", each -> each.attempts().failed().timeout())
                .count("failed: table dropped", each -> each.attempts().failed().undefinedTable())
                .count("commit outcome unknown", each -> each.attempts().unknown())
                .count(
                        "abandoned and retried internally",
                        each -> each.attempts().abandoned())
                .table("Attempts by outcome")
                .turned()
                .only(FULL);
    }

    /** Divides each operation by phase, unless the table of periods divides it. A phase has other bounds than a period. */
    private List<OperationLatency> of(WorkloadResult workload) {
        if (result.faults().isEmpty() || phases.isEmpty()) {
            return all(workload.latency());
        }
        List<OperationLatency> rows = new ArrayList<>();
        workload.latency().forEach((operation, whole) -> {
            if (BY_PERIOD.contains(operation) && !workload.intervals().isEmpty()) {
                rows.add(new OperationLatency(operation + " in the whole run", whole));
                return;
            }
            phases.stream()
                    .filter(each -> each.workload.name().equals(workload.name())
                            && each.workload.latency().containsKey(operation))
                    .forEach(each -> rows.add(new OperationLatency(
                            operation + " " + VerdictWords.phase(each.phase.name()),
                            each.workload.latency().get(operation))));
        });
        return rows;
    }

    private static List<OperationLatency> all(Map<String, LatencyStats> latencies) {
        return latencies.entrySet().stream()
                .map(each -> new OperationLatency(each.getKey(), each.getValue()))
                .toList();
    }

    private static ReportTable latencies(String title, List<OperationLatency> latencies) {
        return new TableOf<>(latencies)
                .name("latency", OperationLatency::operation)
                .count("count", each -> each.stats.count())
                .duration("min", each -> each.stats.min())
                .duration("p50", each -> each.stats.p50())
                .duration("p90", each -> each.stats.p90())
                .duration("p99", each -> each.stats.p99())
                .duration("p99.9", each -> each.stats.p999())
                .duration("max", each -> each.stats.max())
                .duration("mean", each -> each.stats.mean())
                .duration("sd", each -> each.stats.sd())
                .table(title)
                .only(FULL);
    }
}
