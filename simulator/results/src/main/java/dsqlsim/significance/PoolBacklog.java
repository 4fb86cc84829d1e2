package dsqlsim.significance;

import dsqlsim.report.RunInputs;
import dsqlsim.report.RunInputs.WorkloadInputs;
import dsqlsim.report.RunResult;
import dsqlsim.report.WorkloadResult;
import dsqlsim.vocabulary.MetricKey;
import dsqlsim.vocabulary.MetricName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;

/**
 * The backlog that a fault leaves in an almost full pool. It drains like a random walk, so each seed shows only one sample of its length.
 *
 * @param subjects the workloads whose backlogs can explain a difference between two results, and their regions
 */
public record PoolBacklog(List<String> subjects) {
    /** From this utilization on, chance decides how long a pool needs for its backlog. */
    private static final double ALMOST_FULL = 0.8;

    /** Pools or loads that differ by more than this factor have changed. A longer backlog is then their effect. */
    private static final double UNCHANGED = 1.2;

    /** The same for the time for which an attempt holds its connection. It lacks the noise of the arrivals. */
    private static final double UNCHANGED_HOLD = 1.1;

    /** A shorter period does not show how many connections a load needs. */
    private static final double MEASURED_SECONDS = 5;

    /** Finds the backlogs of two results. There are none unless both are single runs, with different seeds. */
    public static PoolBacklog between(RunResult before, RunResult now) {
        PoolBacklog none = new PoolBacklog(List.of());
        if (before.run().seed() == now.run().seed()
                || !isSingleRunWithFault(before)
                || !isSingleRunWithFault(now)
                || before.workloads().size() != now.workloads().size()
                || !statedLoads(before).equals(statedLoads(now))
                || !new OutageDrift(before, now).differsOnlyInBacklogs()) {
            return none;
        }
        List<String> subjects = new ArrayList<>();
        for (int i = 0; i < now.workloads().size(); i++) {
            WorkloadResult a = before.workloads().get(i);
            WorkloadResult b = now.workloads().get(i);
            if (a.pool() == null
                    || b.pool() == null
                    || !isUnchanged(a.pool().size(), b.pool().size(), UNCHANGED)) {
                return none;
            }
            DoubleSummaryStatistics x = utilizations(a);
            DoubleSummaryStatistics y = utilizations(b);
            if (Math.max(x.getMax(), y.getMax()) > ALMOST_FULL && !BatchMeans.isClosedLoop(now, b)) {
                if (!isUnchanged(x.getMin(), y.getMin(), UNCHANGED)
                        || !isUnchanged(x.getMax(), y.getMax(), UNCHANGED)
                        || !isUnchanged(holdSeconds(a), holdSeconds(b), UNCHANGED_HOLD)) {
                    return none;
                }
                subjects.add(b.name());
                subjects.add(b.region());
            }
        }
        return new PoolBacklog(subjects);
    }

    /** Returns true if a backlog can explain the change of a metric. Only the latency of a transaction includes the wait for its pool. */
    public boolean explains(String metric) {
        MetricName name = MetricKey.parse(metric).map(MetricKey::name).orElse(null);
        if (name == MetricName.RTO || name == MetricName.ENDPOINT_RTO) {
            return !subjects.isEmpty();
        }
        return (name == MetricName.LATENCY_TRANSACTION || name == MetricName.AVAILABILITY_TIME)
                && subjects.stream()
                        .anyMatch(each -> !metric.contains("(") || each.equals(BatchMeans.subjectOf(metric)));
    }

    private static boolean isSingleRunWithFault(RunResult result) {
        return result.metricsByReplication().size() == 1
                && result.faults().stream().anyMatch(each -> each.noEffect() == null);
    }

    private static DoubleSummaryStatistics utilizations(WorkloadResult workload) {
        return workload.periods().stream()
                .filter(each -> each.to() - each.from() >= MEASURED_SECONDS
                        && each.figures().connections() != null)
                .mapToDouble(
                        each -> each.figures().connections() / workload.pool().size())
                .summaryStatistics();
    }

    /** A full pool cannot show that its load has grown, so the stated loads are compared too. */
    private static List<String> statedLoads(RunResult result) {
        RunInputs inputs = result.scenario().inputs();
        return inputs == null
                ? List.of()
                : inputs.workloads().stream().map(WorkloadInputs::load).toList();
    }

    /** Returns the mean time for which an attempt holds a connection, in the period with the most attempts. */
    private static double holdSeconds(WorkloadResult workload) {
        return workload.periods().stream()
                .filter(each -> each.figures().connections() != null)
                .max(Comparator.comparingLong(each -> each.figures().attempts()))
                .map(each -> each.figures().connections()
                        * (each.to() - each.from())
                        / each.figures().attempts())
                .orElse(0.0);
    }

    private static boolean isUnchanged(double a, double b, double factor) {
        return Math.max(a, b) <= factor * Math.min(a, b);
    }
}
