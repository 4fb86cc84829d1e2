package dsqlsim.drill;

import dsqlsim.cli.Driller.DrillRequest;
import dsqlsim.diagnosis.DrillReading;
import dsqlsim.evidence.VerdictScope;
import dsqlsim.report.Caveat;
import dsqlsim.report.DrillFacts;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.Extent;
import dsqlsim.report.FaultEvidence.EvidenceGap;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.RecoveryPoint;
import dsqlsim.report.Limit;
import dsqlsim.report.LimitEvidence;
import dsqlsim.report.RunInputs;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.ScenarioSource;
import dsqlsim.report.RunRole;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.report.WorkloadResult;
import dsqlsim.run.conclude.Reproduction;
import dsqlsim.run.conclude.Trial;
import dsqlsim.scenario.ScenarioInputs;
import dsqlsim.scenario.UnusedSettings;
import dsqlsim.text.Durations;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.vocabulary.MetricKey;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.MetricName;
import dsqlsim.vocabulary.MetricPeriod.PeriodType;
import dsqlsim.vocabulary.Warning;
import dsqlsim.vocabulary.WarningKind;
import dsqlsim.workload.WorkloadSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Makes the result of the replay a measured one. It removes what only a simulation knows, and has the judge apply the drill's caveats. */
final class MeasuredResult {
    private static final Pattern CLIENT_PARAMETER = Pattern.compile("(routing|connections|measure|route53)\\..*");
    private static final double GAP_SECONDS = 2e-9;

    private MeasuredResult() {}

    /** Returns false for an expectation on the database's internals, or on the time of one of the scenario's own faults. */
    static boolean canJudge(Limit expectation) {
        return isOfClients(expectation.metric())
                && (expectation.period().isWhole() || expectation.period().is(PeriodType.BEFORE));
    }

    /** Returns true for a metric that follows from the clients' requests and the audit alone. */
    private static boolean isOfClients(MetricKey metric) {
        MetricName name = metric.name();
        return switch (metric.kind()) {
            case DOWNTIME, AVAILABILITY, LATENCY -> true;
            // The audit reads the writes back, so it cannot tell a lost one from an unavailable or overwritten one.
            case DATA_LOSS -> name == MetricName.RPO || name == MetricName.LOST;
            case ABORTS -> name != MetricName.ABORTS_ON;
            case THROUGHPUT -> name == MetricName.THROUGHPUT;
            case UNCERTAIN_COMMITS -> name == MetricName.UNKNOWN;
            case RECOVERY_STEP, INTERNAL_WAIT, ANOMALIES, CLUSTER_SIZE, EVENTS, COST, SAFETY -> false;
        };
    }

    static RunResult of(
            Trial trial, DrillRequest request, DrillFacts measurement, DrillFaults faults, List<Warning> notes) {
        RunResult replayed = trial.result();
        boolean hosted = request.scenario().workloads().stream().anyMatch(WorkloadSpec::hosted);
        List<FaultResult> doubted = replayed.faults().stream()
                .map(each -> withDoubt(
                        each, faults.whyUnverified(each, replayed.faults()).orElse(null)))
                .toList();
        List<FaultResult> judged = doubted.stream()
                .map(each -> judged(each, measurement, replayed.run().simulated(), hosted))
                .toList();
        List<ExpectationResult> expectations = expectations(trial, request, measurement, doubted, hosted);
        faults.commands
                .cleanupFailure()
                .ifPresent(each ->
                        expectations.add(new ExpectationResult("clean-up", null, Verdict.UNKNOWN, 0, null, each)));
        Map<String, Double> metrics = new LinkedHashMap<>(replayed.metrics());
        metrics.keySet()
                .removeIf(name -> MetricKey.parse(name)
                        .filter(MeasuredResult::isOfClients)
                        .isEmpty());
        if (measurement.audit() == null) {
            metrics.replaceAll((name, value) -> MetricKey.hasKind(name, MetricKind.DATA_LOSS) ? null : value);
        }
        ScenarioSource source = replayed.scenario();
        RunInputs offered =
                ScenarioInputs.of(request.scenario(), source.inputs().assumptions(), request.scale());
        return replayed.toBuilder()
                .scenario(new ScenarioSource(source.name(), source.question(), source.sha256(), source.path(), offered))
                .run(replayed.run().measuredBy(measurement, command(request)))
                .faults(judged.stream()
                        .map(each -> each.toBuilder().healed(null).build())
                        .toList())
                .events(replayed.events().stream()
                        .filter(each -> !each.type().equals(EventTypes.FAULT_HEALED))
                        .toList())
                .workloads(replayed.workloads().stream()
                        .map(MeasuredResult::withoutGaps)
                        .toList())
                .expectations(expectations)
                .verdict(VerdictRules.run(List.of(), expectations, judged, replayed.workloads(), List.of()))
                .metrics(metrics)
                .cost(null)
                .contention(null)
                .incidents(Map.of())
                .assumptions(replayed.assumptions().stream()
                        .filter(each -> CLIENT_PARAMETER.matcher(each.id()).matches())
                        .toList())
                .removeWarnings(request.scenario().assumed())
                .removeWarnings(new UnusedSettings(request.scenario()).warnings())
                .addFirstWarnings(warnings(replayed, request, measurement, faults, notes))
                .build();
    }

    /** Removes the empty row between two faults. The replay ends a fault just before the next one, but the drill saw no such end. */
    private static WorkloadResult withoutGaps(WorkloadResult workload) {
        return workload.withIntervals(workload.intervals().stream()
                .filter(each -> each.to() - each.from() > GAP_SECONDS)
                .toList());
    }

    private static FaultResult withDoubt(FaultResult fault, String doubt) {
        return fault.toBuilder()
                .detail(null)
                .build()
                .withDetail(detail -> detail.notCompleted(doubt)
                        .failingLoad(fault.findings().failingLoad())
                        .evidence(fault.findings().evidence())
                        .downtime(fault.downtime())
                        .dataLoss(fault.dataLoss()));
    }

    private static FaultResult judged(FaultResult fault, DrillFacts measurement, double end, boolean hosted) {
        RecoveryPoint unknown = new RecoveryPoint(0, 0, null, false, List.of(), 0, 0, null, 0);
        FaultResult audited = measurement.audit() == null
                ? fault.toBuilder().rpo(unknown).build().withExtents(fault.downtime(), Extent.of(0, false))
                : fault;
        if (fault.objective() == null) {
            return audited;
        }
        DrillReading reading = DrillReading.of(audited, measurement, end, hosted);
        FaultResult read = (reading.isComplete() ? withDoubt(audited, null) : audited)
                .withDetail(detail -> detail.evidence(reading.evidence()
                        .withDoubts(
                                fault.findings().evidence().rtoDoubt(),
                                fault.findings().evidence().rpoDoubt())));
        FaultResult judged = VerdictRules.faults(List.of(read), RunRole.ALONE).get(0);
        String reason = reading.whyUnknown(judged.objective());
        return reason == null ? judged : withDoubt(judged.withGap(EvidenceGap.DRILL_BOUNDS), reason);
    }

    private static List<ExpectationResult> expectations(
            Trial replayed, DrillRequest request, DrillFacts measurement, List<FaultResult> faults, boolean hosted) {
        String doubt = faults.stream()
                .map(each -> each.findings().notCompleted())
                .filter(each -> each != null)
                .findFirst()
                .orElse(faults.isEmpty() ? "the drill saw no fault" : null);
        List<ExpectationResult> judged = new ArrayList<>();
        for (LimitEvidence evidence : replayed.evidence()) {
            Limit limit = evidence.limit();
            List<Caveat> caveats = new ArrayList<>();
            if (evidence.verdict() == Verdict.MISSED && ownWaitCanMiss(limit, replayed.result(), measurement)) {
                caveats.add(Caveat.noVerdict(DrillReading.HELD_BACK));
            }
            String reason = measurement.whyUnverified();
            if (limit.kind() == MetricKind.DATA_LOSS) {
                reason = doubt == null ? DrillReading.whyLossUnknown(measurement) : doubt;
            } else if (limit.kind() == MetricKind.DOWNTIME) {
                reason = doubt;
                withinError(evidence, measurement).ifPresent(caveats::add);
            }
            if (reason != null) {
                caveats.add(Caveat.noPass(reason));
            }
            boolean ofService = limit.name() == MetricName.RTO || limit.kind() == MetricKind.AVAILABILITY;
            if (ofService
                    && limit.period().isWhole()
                    && hosted
                    && DrillReading.stopsApplications(request.faultType().label())) {
                caveats.add(Caveat.noPass(DrillReading.DATABASE_ONLY));
            }
            judged.add(evidence.with(caveats).asExpectation());
        }
        if (faults.isEmpty() && !request.scenario().objectives().isEmpty()) {
            judged.add(new ExpectationResult("objectives", null, Verdict.UNKNOWN, 0, null, doubt));
        }
        return judged;
    }

    /** Returns true if the logins that the drill held back can be the reason why an expectation is missed. */
    private static boolean ownWaitCanMiss(Limit limit, RunResult replayed, DrillFacts measurement) {
        if (measurement.heldBackAt().isEmpty() || !limit.period().isWhole()) {
            return false;
        }
        return switch (limit.kind()) {
            case DOWNTIME ->
                replayed.faults().stream()
                        .map(each -> DrillReading.of(
                                each, measurement, replayed.run().simulated(), false))
                        .allMatch(each -> each.least() <= limit.bound());
            case AVAILABILITY, THROUGHPUT, LATENCY -> true;
            case ABORTS -> limit.name() == MetricName.RETRY_AMPLIFICATION;
            case RECOVERY_STEP,
                    DATA_LOSS,
                    UNCERTAIN_COMMITS,
                    INTERNAL_WAIT,
                    ANOMALIES,
                    CLUSTER_SIZE,
                    EVENTS,
                    COST,
                    SAFETY -> false;
        };
    }

    /** Returns a caveat if the limit on a downtime lies within the error of the measurement. */
    private static Optional<Caveat> withinError(LimitEvidence evidence, DrillFacts measurement) {
        Double value = evidence.value();
        return value == null || Math.abs(value - evidence.limit().bound()) >= DrillReading.error(measurement, value)
                ? Optional.empty()
                : Optional.of(Caveat.noVerdict(
                        "the drill has an error of up to " + Figures.duration(measurement.rtoError())));
    }

    private static List<Warning> warnings(
            RunResult replayed, DrillRequest request, DrillFacts measurement, DrillFaults faults, List<Warning> notes) {
        List<Warning> warnings = new ArrayList<>();
        if (!measurement.onSchedule()) {
            warnings.add(new Warning(
                    WarningKind.DRILL_CONDITION,
                    "Each RTO has an error of up to " + Figures.duration(measurement.rtoError())
                            + ", and latencies are unreliable, because " + measurement.whyUnverified()
                            + ". Use an idle machine, or lower --scale."));
        }
        warnings.addAll(notes);
        warnings.addAll(Warning.all(WarningKind.DRILL_CONDITION, faults.warnings(replayed.faults())));
        List<String> skipped = request.scenario().expectations().stream()
                .filter(each -> !canJudge(each))
                .map(Limit::text)
                .toList();
        warnings.addAll(Warning.all(
                WarningKind.UNJUDGED_LIMIT,
                VerdictScope.unjudgedStates(request.scenario(), "; state them under 'expect'")));
        if (!skipped.isEmpty()) {
            warnings.add(new Warning(
                    WarningKind.UNJUDGED_LIMIT,
                    "Not checked, because only a simulation can: " + String.join("; ", skipped) + "."));
        }

        return warnings;
    }

    /** The command that repeats the drill, with placeholders for everything that can hold a secret or a host. */
    private static String command(DrillRequest request) {
        StringBuilder command = new StringBuilder(Reproduction.of("drill", request.scenario(), request.seed()))
                .append(" --url URL --duration ")
                .append(Durations.format((double) request.durationNanos()))
                .append(" --fault-type ")
                .append(request.faultType().label());
        if (request.scale() < 1) {
            command.append(" --scale ").append(request.scale());
        }
        if (request.trustsCommands()) {
            command.append(" --trust-inject");
        }
        if (request.allowsLockout()) {
            command.append(" --allow-lockout");
        }
        if (!request.schema().isEmpty()) {
            command.append(" --schema ").append(request.schema());
        }
        if (!request.cleanup().isEmpty()) {
            command.append(" --cleanup COMMAND");
        }
        request.injections()
                .forEach(each -> command.append(" --inject ")
                        .append(Durations.format((double) each.atNanos()))
                        .append("=COMMAND"));
        return command.toString();
    }
}
