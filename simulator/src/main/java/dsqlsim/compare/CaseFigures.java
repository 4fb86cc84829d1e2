package dsqlsim.compare;

import dsqlsim.architecture.Outlook.BackupAge;
import dsqlsim.report.CaseFindings;
import dsqlsim.report.ComparisonSummary;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.RecoveryPoint;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.Judge;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.PhaseResult;
import dsqlsim.report.WorkloadResult;
import dsqlsim.report.WorkloadResult.LatencyStats;
import dsqlsim.report.WorstCase;
import dsqlsim.report.WorstCase.CaseDetail;
import dsqlsim.run.ShortRun;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The headline figures of one run. Verdicts are those of the run itself, so a comparison judges by the same rules as {@code run}.
 *
 * @param base the figures that do not depend on the recovery
 * @param faults RTO, RPO and verdict of each fault
 * @param extended true if the faults' figures come from a run that continued until it had recovered
 * @param fromBackup true if the loss reaches back to a backup that is older than the run
 */
record CaseFigures(Base base, List<FaultResult> faults, boolean extended, boolean fromBackup) {

    /**
     * The figures of a run apart from its faults.
     *
     * @param region the failed region; null if the faults name none
     * @param affected false if the scenario has faults and none of them hit the architecture
     * @param downAtEnd true if the database was down when the run ended
     * @param workloads the workloads that had an outage without a fault
     * @param loadReducedAt seconds; null if the whole run had the full load
     */
    record Base(
            String architecture,
            String region,
            boolean affected,
            boolean rtoKnown,
            boolean downAtEnd,
            List<WorkloadResult> workloads,
            Double loadReducedAt,
            Map<String, Double> commitP50,
            Map<String, Double> commitP50Struck,
            Double costMonth,
            Double availabilityTime) {
        Base reducedAt(double seconds) {
            return new Base(
                    architecture,
                    region,
                    affected,
                    rtoKnown,
                    downAtEnd,
                    workloads,
                    seconds,
                    commitP50,
                    commitP50Struck,
                    costMonth,
                    availabilityTime);
        }
    }

    static CaseFigures of(RunResult result, ShortRun run, boolean affected, Double availabilityTime) {
        String regionFault = result.faults().stream()
                .filter(each -> each.disruption().equals("region"))
                .map(FaultResult::id)
                .findFirst()
                .orElse("");
        Base base = new Base(
                result.run().architecture(),
                result.run().struck(),
                affected,
                ComparisonSummary.knowsOutages(result),
                run.down(),
                result.workloads().stream()
                        .filter(each -> each.outageWithoutFault() != null)
                        .toList(),
                Double.isFinite(run.reducedFromSeconds()) ? (Double) run.reducedFromSeconds() : null,
                commitMedians(result, "before"),
                commitMedians(result, regionFault),
                result.cost() == null ? null : (Double) result.cost().total(),
                availabilityTime);
        return new CaseFigures(base, result.faults(), false, false);
    }

    /** Returns the figures with the RTO and loss of a longer run of the same scenario and seed. */
    CaseFigures extended(ShortRun longer) {
        List<FaultResult> followed = inService(longer.trial().result().faults(), longer);
        // The old cluster commits during a restore, so a reduced load lowers the count of lost commits.
        boolean undercounted = Double.isFinite(longer.reducedFromSeconds())
                && followed.stream().anyMatch(each -> each.mistake() != null);
        CaseFigures figures = new CaseFigures(
                undercounted ? base.reducedAt(longer.reducedFromSeconds()) : base,
                followed,
                true,
                longer.backupAge().isPresent());
        return longer.down() && !longer.recovering() ? figures.downForGood() : figures;
    }

    /** Returns the figures with the loss of a system in service, if the run itself restored a backup. */
    CaseFigures withBackupAge(ShortRun run) {
        return new CaseFigures(
                base, inService(faults, run), extended, run.backupAge().isPresent());
    }

    private static List<FaultResult> inService(List<FaultResult> measured, ShortRun run) {
        List<FaultResult> followed = new ArrayList<>();
        for (FaultResult each : measured) {
            boolean restored = run.backupAge().isPresent() && each.rpo().lost() > 0 && each.mistake() == null;
            followed.add(restored ? backToBackup(each, run.backupAge().get(), run.writesPerSecond()) : each);
        }
        return followed;
    }

    /** Returns the figures of a database that never recovers. It misses an RTO objective even if the run is shorter than that. */
    CaseFigures downForGood() {
        return new CaseFigures(base, faults.stream().map(Judge::neverRecovers).toList(), extended, fromBackup);
    }

    /** Replaces the loss within the run by the loss of a system in service that fails just before its next backup completes. */
    private static FaultResult backToBackup(FaultResult fault, BackupAge age, double writesPerSecond) {
        double seconds = Math.max(age.maxSeconds(), fault.rpo().seconds());
        long lost = Math.max(fault.rpo().lost(), Math.round(writesPerSecond * age.maxSeconds()));
        return fault.toBuilder()
                .rpo(new RecoveryPoint(lost, 0, seconds, false, List.of()))
                .build();
    }

    /** False if an outage had not ended, or if the run was too short to measure one and ended with the database down. */
    boolean recovered() {
        boolean unmeasured = !extended && base.downAtEnd && faults.stream().anyMatch(each -> each.rtoUnknown() != null);
        return !unmeasured
                && faults.stream().flatMap(each -> each.rto().stream()).noneMatch(Reasons::away);
    }

    /**
     * Returns the figures as a row of the headline.
     *
     * @param tested true if a fault hit the architecture in any run; otherwise meeting an objective proves nothing
     */
    WorstCase headline(boolean tested) {
        RecoveryTime longest = faults.stream()
                .flatMap(each -> each.rto().stream())
                .max(Comparator.comparingDouble(each -> Reasons.away(each) ? Double.POSITIVE_INFINITY : each.seconds()))
                .orElse(null);
        boolean recovered = recovered();
        boolean known = base.rtoKnown && faults.stream().allMatch(each -> each.rtoUnknown() == null);
        Double rto = !recovered || !known ? null : Double.valueOf(longest == null ? 0 : longest.seconds());
        Map<String, Double> rtoByRegion = new LinkedHashMap<>();
        if (base.region != null && (known || !recovered)) {
            rtoByRegion.put(base.region, rto);
        }
        List<FaultResult> judged =
                tested ? faults : faults.stream().map(Judge::untested).toList();

        return WorstCase.builder()
                .architecture(base.architecture)
                .struck(base.affected ? base.region : null)
                .verdict(Judge.objectives(judged, base.workloads))
                .lost(faults.stream().mapToLong(each -> each.rpo().lost()).sum())
                .unavailable(faults.stream()
                        .mapToLong(each -> each.rpo().stillUnavailable())
                        .max()
                        .orElse(0))
                .allUnavailable(faults.stream().anyMatch(each -> each.rpo().allUnavailable()))
                .rpo(faults.stream()
                        .mapToDouble(each -> each.rpo().seconds())
                        .max()
                        .orElse(0))
                .rto(rto)
                .recovered(recovered)
                .parts(longest == null ? Map.of() : longest.parts())
                .overwritten(faults.stream()
                        .mapToLong(each -> each.rpo().overwritten())
                        .sum())
                .commitP50(base.commitP50)
                .commitP50Struck(base.commitP50Struck)
                .costMonth(base.costMonth)
                .detail(new CaseDetail(
                        Judge.worst(judged, Judge::rtoVerdict),
                        Judge.worst(judged, Judge::rpoVerdict),
                        base.availabilityTime,
                        rtoByRegion,
                        extended,
                        fromBackup,
                        base.loadReducedAt,
                        faults.stream().anyMatch(FaultResult::leavesDamage)))
                .findings(CaseFindings.of(faults))
                .build();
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
