package dsqlsim.assess.matrix;

import dsqlsim.assess.matrix.CellMeasurement.FailedWork;
import dsqlsim.assess.matrix.CellMeasurement.NormalOperation;
import dsqlsim.assess.matrix.CellMeasurement.RunEvidence;
import dsqlsim.assess.matrix.FailureTarget.RunStyle;
import dsqlsim.confirm.StateRun;
import dsqlsim.diagnosis.ChanceQueueNote;
import dsqlsim.diagnosis.DetectorNotes;
import dsqlsim.diagnosis.OutageCause;
import dsqlsim.evidence.DuplicateBan;
import dsqlsim.evidence.FailureOutcome;
import dsqlsim.evidence.ShareTest.CauseKind;
import dsqlsim.evidence.ShareTest.RunSample;
import dsqlsim.fault.Fault;
import dsqlsim.fault.RandomFaults;
import dsqlsim.refit.InputLines;
import dsqlsim.render.summary.Rulings;
import dsqlsim.report.AbortSample;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.Contention;
import dsqlsim.report.Contention.TableAborts;
import dsqlsim.report.Degradation;
import dsqlsim.report.Downtime;
import dsqlsim.report.EffectDetail;
import dsqlsim.report.Extent;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FailureHarm;
import dsqlsim.report.FaultEvidence;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.ObjectiveResult;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.MissedLimit;
import dsqlsim.report.OutageEvidence.DecidingWait;
import dsqlsim.report.RunDoubt;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.PhaseResult;
import dsqlsim.report.ServiceReturn;
import dsqlsim.report.SettledState.StateFigures;
import dsqlsim.report.Verdict;
import dsqlsim.report.WorkloadResult;
import dsqlsim.report.WorkloadResult.ErrorCount;
import dsqlsim.report.WorkloadResult.LatencyStats;
import dsqlsim.run.estimate.LongestOutage;
import dsqlsim.run.scale.LoadEstimate;
import dsqlsim.scenario.Scenario;
import dsqlsim.text.Figures;
import dsqlsim.txn.Outcome;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.vocabulary.WarningKind;
import dsqlsim.workload.WorkloadSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Reduces the result of a run to a {@link CellMeasurement}. It copies the run's verdicts. */
public final class MeasurementReader {

    /** The abort rate includes this time after a recovery. Every run continues for so long at its full load. */
    private static final double ABORT_WATCH_SECONDS = 15;

    private final Scenario scenario;
    private final RunStyle style;
    private final double scale;
    private final FailureOutcome outcome;
    private final RunResult result;
    private final FaultResult fault;

    /** Prepares to read the effect of a scenario's first fault. {@code scale} is the number of real transactions per simulated one. */
    public MeasurementReader(Scenario scenario, RunStyle style, double scale, FailureOutcome outcome) {
        this.scenario = scenario;
        this.style = style;
        this.scale = scale;
        this.outcome = outcome;
        result = outcome.result();
        FaultResult first = result.faults().stream()
                .filter(each -> each.id().equals(scenario.faults().get(0).id()))
                .findFirst()
                .orElseThrow();
        // The move back is a disruption of its own.
        fault = style != RunStyle.FAILBACK || misses(first)
                ? first
                : result.faults().stream()
                        .filter(MeasurementReader::misses)
                        .findFirst()
                        .orElse(first);
    }

    private static boolean misses(FaultResult fault) {
        return fault.objective() != null && fault.objective().verdict() != Verdict.MET;
    }

    static CellMeasurement ofBaseline(RunResult result, TransactionTally tally) {
        Double cost = result.cost() == null ? null : (Double) result.cost().total();
        Map<String, StateFigures> states = new LinkedHashMap<>();
        Map<String, Double> means = new LinkedHashMap<>();
        result.workloads()
                .forEach(load -> load.periods().forEach(each -> {
                    states.put(load.name(), each.figures());
                    if (each.commitMean() != null) {
                        means.put(load.name(), each.commitMean());
                    }
                }));
        NormalOperation normal = new NormalOperation(
                cost,
                result.metrics().get("latency.commit.p50"),
                tally.types(result.run().simulated()),
                cost == null ? 0 : result.cost().assumedAmount(),
                cost == null ? List.of() : result.cost().items(),
                tally.aborts(),
                states,
                result.metrics().get("latency.commit.mean"),
                means,
                cost == null ? null : result.cost().leastTotal());
        return new CellMeasurement(null, null, null, null, null, result.run().simulated(), normal, RunSample.UNJUDGED);
    }

    /** A run without an effect ends the test of a fault, unless the fault is random and can strike with another seed. */
    static CellMeasurement withoutEffect(Scenario scenario, RunResult result) {
        boolean lucky = scenario.faults().get(0).action() instanceof RandomFaults
                && !scenario.objectives().isEmpty();
        RunSample sample =
                lucky ? new RunSample(Verdict.MET, 0, CauseKind.OTHER, false, false, null) : RunSample.UNJUDGED;
        return new CellMeasurement(null, null, null, null, null, result.run().simulated(), null, sample);
    }

    public CellMeasurement read() {
        double simulated = result.run().simulated();
        if (fault.noEffect() != null) {
            return withoutEffect(scenario, result);
        }
        LongestOutage cause = LongestOutage.of(result, fault);
        RecoveryTime longest = cause.longest();
        FailureHarm harm = FailureHarm.of(fault);
        ServiceReturn service = harm.service();
        Extent downtime = harm.downtime();
        boolean endedByRepair = downtime.is(ExtentKind.UNTIL_REPAIR)
                && fault.healed() != null
                && scenario.recoverOf(scenario.faults().get(0)).isPresent()
                && Double.isFinite(LongestOutage.downtimeSeconds(fault));
        boolean permanent = downtime.is(ExtentKind.UNTIL_REPAIR) && !endedByRepair;
        boolean ended = !permanent && (longest == null || longest.seconds() != null);
        boolean neverStopped = Objects.equals(service.after(), 0.0) && service.degradation() != null;
        boolean summed = !permanent && !neverStopped && isSum(longest);
        Double rto = ended && fault.rtoUnknown() == null ? (Double) (longest == null ? 0 : longest.seconds()) : null;
        Double back = summed ? longest.seconds() : service.after();
        String degradation = service.degradation() == null || summed ? null : brief(service.degradation(), permanent);
        if (permanent && back != null && degradation == null) {
            degradation =
                    longest != null && longest.operation().equals("connect") ? "new connections fail" : "outages recur";
        } else if (permanent && degradation != null && cause.recurs()) {
            degradation += " at times";
        }
        Map<String, Double> parts = longest == null ? Map.of() : longest.parts();
        ObjectiveResult objective = fault.objective();

        RunSample sample = new DuplicateBan(scenario).sample(outcome, scale == 1);
        if (fault.findings().rtoFrom() != null && rto != null) {
            String during = degradation != null || rto == 0 ? degradation : "down for " + Figures.duration(rto);
            rto = downtime.seconds();

            back = Math.min(back, rto);
            degradation = during == null || (back > 0 && rto <= back)
                    ? null
                    : during
                            + (rto == 0
                                    ? ", only during " + faultName()
                                    : ", until " + Figures.duration(rto) + " after " + faultName());
            parts = Map.of();
        }
        AbortSample aborts = back == null ? null : aborts(longest);
        FailureEffect effect = new FailureEffect(
                rto,
                back,
                degradation,
                simulated - fault.at(),
                dataAtRisk(fault),
                parts,
                outcome.whyUnknown(fault),
                ServiceCurves.of(result, fault),
                detail(cause, downtime, permanent, aborts == null ? null : (Double) aborts.rate()));
        return new CellMeasurement(
                sample.verdict(),
                objective == null ? null : objective.rtoVerdict(),
                objective == null ? null : objective.rpoVerdict(),
                effect,
                evidence(cause, aborts, endedByRepair),
                outcome.seconds(),
                null,
                sample,
                harm,
                false);
    }

    /** Returns true if several outages add up to a recovery time. */
    private static boolean isSum(RecoveryTime time) {
        return time != null && time.downtime() != null && time.downtime().longest() != null;
    }

    private String faultName() {
        return style == RunStyle.SURGE ? "the surge" : "the fault";
    }

    private double afterRepair() {
        return outcome.downtimeAfter(repairSeconds());
    }

    private double repairSeconds() {
        Fault first = scenario.faults().get(0);
        return (first.atNanos() + first.forNanos()) / 1e9;
    }

    /** Conflicts depend on the load, so the period leaves out a wait at reduced load, and a restore has no rate. */
    private AbortSample aborts(RecoveryTime longest) {
        double recovered = fault.at();
        if (longest != null && longest.from() != null) {
            recovered = longest.seconds() == null ? Double.POSITIVE_INFINITY : longest.from() + longest.seconds();
        }
        double repaired = fault.healed() == null
                ? 0
                : Math.min(fault.healed(), outcome.last().reducedFromSeconds());
        double until = Math.max(recovered + ABORT_WATCH_SECONDS, repaired);
        return style == RunStyle.RESTORE ? null : outcome.last().aborts().sample(fault.at(), until);
    }

    /** Returns true if at least nine tenths of the data at risk were written after a mistake. */
    private static boolean losesLaterWrites(FaultResult fault) {
        if (fault.mistake() == null || dataAtRisk(fault) == null || fault.rpo().seconds() == null) {
            return false;
        }
        double earlier = fault.at() - fault.mistake().restore().point();
        return fault.rpo().seconds() - earlier > 0.9 * dataAtRisk(fault);
    }

    private EffectDetail detail(LongestOutage cause, Extent downtime, boolean permanent, Double abortRate) {
        Double failback = style == RunStyle.FAILBACK && Double.isFinite(afterRepair()) ? (Double) afterRepair() : null;
        boolean countsFromRepair = fault.findings().rtoFrom() != null;
        return new EffectDetail(
                permanent,
                countsFromRepair ? null : fault.findings().application(),
                failback,
                null,
                scale < 1.01 ? null : (Long) Math.round(scale),
                abortRate,
                losesLaterWrites(fault),
                null,
                downtime,
                fault.dataLoss(),
                style == RunStyle.RESTORE ? null : fault.findings().settled(),
                countsFromRepair || scenario.workloads().size() == 1 ? null : downtimeByWorkload(),
                MissedLimit.in(new DuplicateBan(scenario).judged(outcome), scale),
                null,
                waitOf(cause));
    }

    private Map<String, Extent> downtimeByWorkload() {
        Map<String, Extent> all = new LinkedHashMap<>();
        for (RecoveryTime each : fault.workloadRto()) {
            if (each.workload() != null) {
                all.merge(
                        each.workload(),
                        each.seconds() == null ? fault.downtime() : Extent.of(each.seconds(), true),
                        Extent::max);
            }
        }
        return all;
    }

    /** Returns by workload the failed transactions, as seconds of its whole load. The load of a long outage is reduced, so counts would be too low. */
    private List<Double> failedSeconds() {
        List<Double> all = new ArrayList<>();
        for (WorkloadSpec workload : scenario.workloads()) {
            double seconds = 0;
            for (RecoveryTime time : fault.workloadRto()) {
                Downtime downtime = time.downtime();
                if (downtime != null && workload.name().equals(time.workload())) {
                    double hit = workload.transactions().stream()
                            .filter(each -> downtime.transaction() != null
                                    ? each.name().equals(downtime.transaction())
                                    : time.operation().equals(each.writes() > 0 ? "write" : "read"))
                            .mapToDouble(each -> LoadEstimate.rate(workload, each))
                            .sum();
                    seconds += downtime.total()
                            * (style == RunStyle.RESTORE ? downtime.unserved() : downtime.failed())
                            * hit
                            / LoadEstimate.rate(workload);
                }
            }
            all.add(seconds);
        }
        return all;
    }

    /** Returns the real transactions that ended with some errors. */
    private long gaveUp(Predicate<String> cause) {
        return Math.round(scale
                * result.workloads().stream()
                        .flatMap(each -> each.errors().stream())
                        .filter(each -> cause.test(each.cause()))
                        .mapToLong(ErrorCount::transactions)
                        .sum());
    }

    static boolean isConflict(String cause) {
        return cause.equals("occ-data") || cause.equals("deadlock");
    }

    /** Returns null if all data is unavailable or damaged. */
    private static Double dataAtRisk(FaultResult fault) {
        FailureHarm harm = FailureHarm.of(fault);
        return harm.commits().allUnavailable() || harm.commits().damaged() ? null : (Double) harm.secondsAtRisk();
    }

    /** Returns a degradation in a few words: {@code 61 % of redeem transactions fail}. */
    private String brief(Degradation degradation, boolean permanent) {
        long percent = Math.max(1, Math.round(100 * degradation.shares().unserved()));
        boolean fails =
                2 * degradation.shares().failed() >= degradation.shares().unserved();
        boolean named = degradation.transaction() != null;
        String operations = hitsBothOperations(degradation) ? "reads and writes" : degradation.operation() + "s";
        String requests = named ? degradation.transaction() + " transactions" : operations;
        return percent + " % of " + requests + (fails ? " fail" : " stall")
                + (degradation.ended() && !permanent ? " for " + Figures.duration(degradation.seconds()) : "");
    }

    /** Returns true if a workload's other operation lost the same share of its requests, within a quarter. */
    private boolean hitsBothOperations(Degradation degradation) {
        double share = degradation.shares().unserved();
        return fault.workloadRto().stream()
                .filter(each -> each.downtime() != null && each.downtime().service() != null)
                .map(each -> each.downtime().service().degradation())
                .filter(each -> each != null && each.transaction() == null && each.workload() != null)
                .anyMatch(each -> each.workload().equals(degradation.workload())
                        && !each.operation().equals(degradation.operation())
                        && Math.abs(each.shares().unserved() - share) < share / 4);
    }

    private RunEvidence evidence(LongestOutage cause, AbortSample aborts, boolean endedByRepair) {
        ServiceReturn service = ServiceReturn.of(fault);
        Degradation degradation = service.degradation();
        Downtime downtime = cause.longest() == null ? null : cause.longest().downtime();

        Set<String> errors = new LinkedHashSet<>();
        result.workloads().forEach(workload -> workload.errors().forEach(each -> errors.add(each.cause())));
        List<TableAborts> tables =
                result.contention() == null ? List.of() : result.contention().tables();
        String outage = endedByRepair
                ? "Service did not return before the repair."
                : outcome.shortfall() == null ? outage(service, cause) : "The run had " + outcome.shortfall() + ".";
        return new RunEvidence(
                cause.phase(),
                cause.subject(),
                ChanceQueueNote.in(result)
                        .map(note -> (outage + " " + note).strip())
                        .orElse(outage),
                cause.unserved(),
                downtime == null ? List.of() : List.copyOf(downtime.timers().values()),
                List.copyOf(errors),
                tables.stream()
                        .filter(each -> each.aborts() > 0
                                && 2 * each.aborts() >= tables.get(0).aborts())
                        .map(Contention.TableAborts::table)
                        .sorted()
                        .toList(),
                fault.findings().failingLoad() != null && mostlyConflicts(result),
                degradation != null || !fault.degraded().isEmpty(),
                !result.failoverGaps().isEmpty(),
                cause.longest() != null
                        && DetectorNotes.warnsOf(result, cause.longest().region()),
                FailureOutcome.raisedAlarm(result),
                result.events().stream().anyMatch(each -> each.type().equals(EventTypes.TRAFFIC_SWITCH_STARTED)),
                usualP99(result),
                result.workloads().stream()
                        .map(WorkloadResult::retryAmplification)
                        .filter(Objects::nonNull)
                        .max(Comparator.naturalOrder())
                        .orElse(1.0),
                new FailedWork(
                        failedSeconds(),
                        gaveUp(each -> !isConflict(each) && !each.equals(Outcome.UNKNOWN.label())),
                        gaveUp(Outcome.UNKNOWN.label()::equals),
                        Math.round(scale * outcome.duplicates()),
                        new DuplicateBan(scenario).isBrokenIn(outcome),
                        aborts,
                        result.doubts().stream()
                                .filter(each -> each.hasKind(WarningKind.UNCOVERED_CLOCK_ERROR))
                                .map(RunDoubt::clause)
                                .toList()),
                waitOf(cause),
                importDoubt(),
                StateRun.of(outcome));
    }

    private RunDoubt importDoubt() {
        Optional<RunDoubt> doubt = fault.findings().doubt().filter(RunDoubt::concernsImport);
        if (doubt.isEmpty()) {
            return null;
        }
        FaultEvidence evidence = fault.findings().evidence();
        return isMetWithout(evidence.rtoDoubt(), fault.objective().rtoVerdict())
                        && isMetWithout(evidence.rpoDoubt(), fault.objective().rpoVerdict())
                ? doubt.get()
                : null;
    }

    private static boolean isMetWithout(RunDoubt doubt, Verdict limit) {
        return RunDoubt.withheldPass(doubt) || limit == null || limit == Verdict.MET;
    }

    /** A scale model has smaller pools and connection limits than the file, so its record gets their real values. */
    private DecidingWait waitOf(LongestOutage cause) {
        RecoveryTime longest = cause.longest();
        DecidingWait wait = longest == null || longest.downtime() == null ? null : OutageCause.waitOf(longest);
        if (wait == null || wait.setting() == null || scale == 1) {
            return wait;
        }
        String value = InputLines.realValue(scenario, wait.setting(), wait.value());
        return new DecidingWait(wait.phase(), wait.condition(), wait.setting(), value);
    }

    private static boolean mostlyConflicts(RunResult result) {
        long conflicts = 0;
        long all = 0;
        for (WorkloadResult workload : result.workloads()) {
            for (ErrorCount each : workload.errors()) {
                all += each.transactions();
                if (isConflict(each.cause())) {
                    conflicts += each.transactions();
                }
            }
        }
        return 2 * conflicts > all;
    }

    private String outage(ServiceReturn service, LongestOutage cause) {
        RecoveryTime longest = cause.longest();
        boolean missedRto = fault.objective() != null && fault.objective().rtoVerdict() == Verdict.MISSED;
        if (missedRto && cause.recurs() && fault.downtime().is(ExtentKind.UNTIL_REPAIR)) {
            return "Outages recur until the repair."
                    + (service.degradation() == null
                            ? ""
                            : " In one of them, " + service.degradation().text() + ".");
        }
        if (missedRto && !fault.downtime().is(ExtentKind.MEASURED)) {
            return service.sentence(fault.downtime()).replaceFirst("^Back after", "Partly back after");
        }
        if (missedRto && fault.findings().rtoFrom() != null) {
            return "Back " + fault.downtime().text() + " after " + faultName() + ".";
        }
        if (missedRto && isSum(longest)) {
            return "Several outages add up to " + Figures.duration(longest.seconds()) + ".";
        }
        // The two figures of a service can belong to different requests, so their sum is not the downtime.
        if (missedRto
                && longest != null
                && longest.seconds() != null
                && service.degradation() != null
                && service.after() != null
                && service.after() > 0) {
            return "Service was fully back after " + Figures.duration(longest.seconds()) + ". Within that time, "
                    + service.degradation().text() + ".";
        }
        return missedRto
                ? service.sentence()
                : String.join(" ", Rulings.of(result).reasons());
    }

    private static double usualP99(RunResult result) {
        double highest = 0;
        for (PhaseResult phase : result.phases()) {
            for (WorkloadResult workload : phase.workloads()) {
                LatencyStats latency = workload.latency().get("transaction");
                if (phase.name().equals("before") && latency != null && latency.p99() != null) {
                    highest = Math.max(highest, latency.p99());
                }
            }
        }
        return highest;
    }
}
