package dsqlsim.compare;

import dsqlsim.confirm.StateRun;
import dsqlsim.evidence.FailureOutcome;
import dsqlsim.render.study.ComparisonSummary;
import dsqlsim.report.FailureHarm;
import dsqlsim.report.FailureHarm.OutageEnd;
import dsqlsim.report.FaultResult;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.PhaseResult;
import dsqlsim.report.WorkloadResult;
import dsqlsim.report.WorkloadResult.LatencyStats;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The figures that only a comparison needs of a run.
 *
 * @param region the failed region; null if the faults name none
 * @param affected false if the scenario has faults and none of them hit the architecture
 * @param faults with the loss of a system in service
 * @param rtoKnown false if the run has faults, but no recovery time
 * @param downAtEnd true if the database was down when the run ended
 * @param workloads the workloads that had an outage without a fault
 * @param extended true if the faults' figures come from a run that continued until it had recovered
 * @param fromBackup true if the loss reaches back to a backup that is older than the run
 * @param loadReducedAt seconds; null if the whole run had the full load
 */
record StrikeDetail(
        String architecture,
        String region,
        boolean affected,
        List<FaultResult> faults,
        boolean rtoKnown,
        boolean downAtEnd,
        List<WorkloadResult> workloads,
        boolean extended,
        boolean fromBackup,
        Double loadReducedAt,
        Map<String, Double> commitP50,
        Map<String, Double> commitP50Struck,
        Double costMonth,
        long duplicates,
        StateRun states) {

    /** Returns the detail of an outcome. {@code result} is that of its first run. */
    static StrikeDetail of(RunResult result, FailureOutcome outcome, boolean affected) {
        List<FaultResult> faults = outcome.faultsInService();
        // The old cluster commits during a restore, so a reduced load lowers the count of lost commits.
        boolean restores = faults.stream().anyMatch(each -> each.mistake() != null);
        double reducedAt = (restores ? outcome.last() : outcome.first()).reducedFromSeconds();
        String regionFault = result.faults().stream()
                .filter(each -> each.disruption().equals("region"))
                .map(FaultResult::id)
                .findFirst()
                .orElse("");
        boolean open = FailureHarm.of(result.faults()).end() == OutageEnd.OPEN
                || outcome.first().down();
        return new StrikeDetail(
                result.run().architecture(),
                result.run().struck(),
                affected,
                faults,
                ComparisonSummary.knowsOutages(result),
                outcome.last().down(),
                result.workloads().stream()
                        .filter(each -> each.outageWithoutFault() != null)
                        .toList(),
                outcome.extended() && open,
                outcome.fromBackup(),
                Double.isFinite(reducedAt) ? (Double) reducedAt : null,
                commitMedians(result, "before"),
                commitMedians(result, regionFault),
                result.cost() == null ? null : (Double) result.cost().total(),
                outcome.duplicates(),
                StateRun.of(outcome));
    }

    /** Returns the harm of some faults. An outage that was too short to measure is open if the database was down at the end. */
    FailureHarm harmOf(List<FaultResult> some) {
        FailureHarm harm = FailureHarm.of(some);
        if (harm.end() == OutageEnd.UNKNOWN && downAtEnd) {
            return harm.ending(OutageEnd.OPEN);
        }
        return harm.end() == OutageEnd.MEASURED && !rtoKnown ? harm.ending(OutageEnd.UNKNOWN) : harm;
    }

    /** Returns the median commit latency in a phase, by client region. */
    private static Map<String, Double> commitMedians(RunResult result, String phase) {
        Map<String, Double> medians = new LinkedHashMap<>();
        for (PhaseResult each : result.phases()) {
            if (each.name().equals(phase)) {
                each.regions().forEach(region -> {
                    LatencyStats commit = region.latency().get("commit");
                    if (commit != null && commit.p50() != null) {
                        medians.put(region.name(), commit.p50());
                    }
                });
            }
        }
        return medians;
    }
}
