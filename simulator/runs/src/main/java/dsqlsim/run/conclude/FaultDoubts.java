package dsqlsim.run.conclude;

import dsqlsim.fault.Fault;
import dsqlsim.fault.FaultTrait;
import dsqlsim.fault.ResponseRule;
import dsqlsim.measure.ResultBuilder;
import dsqlsim.measure.plan.MeasurePlan.ObjectiveTarget;
import dsqlsim.report.FaultResult;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.run.play.FinishedRun;
import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.WarningKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the faults that tested less than their scenario says, or that the wrong objective may have judged.
 *
 * @param alone false for a run of a study. A study follows unfinished work, and its failures may spare an architecture.
 */
record FaultDoubts(FinishedRun run, ResultBuilder builder, List<ObjectiveTarget> objectives, boolean alone) {
    /** No client has opened a connection and committed on it before this time. */
    private static final long FIRST_COMMIT_NANOS = 100_000_000L;

    List<Doubt> all(List<FaultResult> faults) {
        List<Doubt> doubts = new ArrayList<>(run.faults().unfinishedRestarts());
        run.scenario().faults().forEach(each -> atStart(each).ifPresent(doubts::add));
        // A study adds operations of its own, which are responses by definition.
        if (alone || run.scenario().faults().stream().anyMatch(each -> ResponseRule.ACTIONS.contains(each.kind()))) {
            faults.forEach(each -> outageOfResponse(each).ifPresent(doubts::add));
        }
        run.system().rehearsalDoubt().ifPresent(doubts::add);
        if (alone) {
            doubts.addAll(run.faults().unmatchedTargets());
            doubts.addAll(run.faults().maintenance.unfinished());
            doubts.addAll(UntestedFaults.doubts(run, faults));
            run.scenario().faults().stream()
                    .filter(each ->
                            each.atNanos() + (each.count() - 1.0) * (double) each.everyNanos() >= run.endNanos())
                    .forEach(each -> each.notes().doubtOf(each.id()).ifPresent(doubts::add));
        }
        return doubts;
    }

    private static Optional<Doubt> atStart(Fault fault) {
        if (fault.atNanos() >= FIRST_COMMIT_NANOS
                || fault.count() > 1
                || !FaultTrait.BREAKS_CONNECTIONS.holdsFor(fault)) {
            return Optional.empty();
        }
        String reason = "the fault '" + fault.id() + "' comes before the first connection, so it breaks none";
        return Optional.of(
                Doubt.of(WarningKind.FAULT_AT_START, reason, "start it later").aboutHarmOf(fault.id()));
    }

    /** Returns a doubt if a fault passes with an outage that began only with the response to it, and that a failover alone must not cause. */
    private Optional<Doubt> outageOfResponse(FaultResult fault) {
        boolean within = fault.objective() != null
                && VerdictRules.limit(
                                fault.objective().rto(),
                                fault.findings().evidence().rto())
                        == Verdict.MET;
        if (!within || ResponseRule.ACTIONS.contains(fault.kind())) {
            return Optional.empty();
        }
        boolean local = run.plan().faults().stream()
                .anyMatch(each -> ResponseRule.ACTIONS.contains(each.kind())
                        && each.disruption().equals("infrastructure"));
        boolean forbidden = objectives.stream()
                .filter(each -> each.disruption().equals("region")
                        || (local && each.disruption().equals("infrastructure")))
                .filter(each -> each.rtoSeconds() != null)
                .anyMatch(each -> each.rtoSeconds() < fault.downtime().seconds());
        if (!forbidden) {
            return Optional.empty();
        }
        double began = fault.rto().stream()
                .filter(each -> each.downtime() != null)
                .mapToDouble(each -> each.downtime().first())
                .reduce(Double.MAX_VALUE, Math::min);
        return builder.events().stream()
                .filter(each -> each.type().equals(EventTypes.OPERATOR_DECIDED))
                .filter(each -> each.at() > fault.at()
                        && began > fault.at()
                        && each.at() <= began + fault.objective().within())
                .findFirst()
                .map(each -> Doubt.of(
                                WarningKind.UNCERTAIN_OBJECTIVE,
                                "the outage of '" + fault.id() + "' began only after the action '" + each.subject()
                                        + "', which counts as a response to it",
                                "test that action without the fault")
                        .about(MetricKind.DOWNTIME)
                        .aboutFault(fault.id()));
    }
}
