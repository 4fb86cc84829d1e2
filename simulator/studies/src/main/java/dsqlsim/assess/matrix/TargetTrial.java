package dsqlsim.assess.matrix;

import dsqlsim.confirm.StateFindings;
import dsqlsim.confirm.StateTest;
import dsqlsim.evidence.CaseEvidence;
import dsqlsim.evidence.FailureOutcome;
import dsqlsim.evidence.ShareTest.CauseKind;
import dsqlsim.evidence.ShareTest.ShareVerdict;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.EffectDetail;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.PooledState;
import dsqlsim.report.RunShare;
import dsqlsim.report.Verdict;
import dsqlsim.run.scale.RunFidelity;
import dsqlsim.words.FailureNames;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The runs of one target on one system.
 *
 * @param shown the worst run among those of the highest fidelity. For a pass, it is the worst of all runs that met the objective.
 * @param measured the measurement of that run, with the verdict of the target and the most data at risk in any of those runs
 */
public record TargetTrial(
        SystemFile system,
        FailureRow row,
        FailureTarget target,
        List<TargetRun> runs,
        TargetRun shown,
        CellMeasurement measured,
        RunShare share)
        implements AssessedRun {
    /** One run with its number, which selects its seed. */
    public record TargetRun(int number, CellRun run, CellMeasurement measured) implements AssessedRun {
        @Override
        public RunFidelity fidelity() {
            return run.request().fidelity();
        }
    }

    @Override
    public RunFidelity fidelity() {
        return shown.fidelity();
    }

    /** Returns the evidence of this target. */
    CaseEvidence<TargetRun> evidence() {
        return CaseEvidence.of(new ShareVerdict<>(verdict(), runs, List.of(shown), share));
    }

    static TargetTrial of(SystemTarget place, CaseEvidence<TargetRun> tested) {
        boolean anyMet = tested.runs().stream().anyMatch(each -> each.verdict() == Verdict.MET);
        TargetRun shown = tested.deciding();
        double mostAtRisk = tested.supporting().stream()
                .filter(each ->
                        each.measured.effect() != null && each.measured.effect().rpo() != null)
                .mapToDouble(each -> each.harm().secondsAtRisk())
                .reduce(0, Math::max);
        CellMeasurement measured = shown.measured;
        RunShare share = tested.share();
        boolean unknown = tested.verdict() == Verdict.UNKNOWN;
        if (unknown && share.reason() != null && !share.marginal() && place.losesUnplacedClients()) {
            String reasons = share.reason() + FailureOutcome.ALSO + EffectDetail.UNPLACED
                    + "; state 'application' for each workload";
            share = new RunShare(share.runs(), share.met(), share.required(), reasons);
        }
        if (measured.effect() != null) {
            measured = measured.ofTarget(
                    unknown ? Verdict.UNKNOWN : measured.verdict(),
                    measured.effect().rpo() == null ? null : (Double) mostAtRisk,
                    unknown ? share.reason() : measured.effect().unknown());
        }
        if (tested.verdict() == Verdict.MET && anyMet && place.losesUnplacedClients()) {
            measured = measured.withoutPlace();
            share = new RunShare(share.runs(), share.met(), share.required(), EffectDetail.UNPLACED);
        }
        return new TargetTrial(place.system(), place.row(), place.target(), tested.runs(), shown, measured, share);
    }

    /** Returns this trial with a longer version of its shown run. The verdict stays. */
    TargetTrial showing(TargetRun longer) {
        CellMeasurement whole = longer.measured;
        Double rpo = whole.effect().rpo();
        if (rpo != null && measured.effect().dataLoss().is(ExtentKind.MEASURED)) {
            rpo = Math.max(rpo, measured.effect().dataLoss().seconds());
        }
        List<TargetRun> all =
                runs.stream().map(each -> each.equals(shown) ? longer : each).toList();
        return new TargetTrial(
                system,
                row,
                target,
                all,
                longer,
                whole.ofTarget(measured.verdict(), rpo, whole.effect().unknown())
                        .withStates(
                                measured.states(),
                                measured.effect().detail().missed().stream()
                                        .filter(each -> each.limit().objective())
                                        .toList(),
                                null,
                                measured.states().isEmpty() ? 0 : measured.duration()),
                share);
    }

    /** Returns this trial with the verdicts on its steady states. A failed recovery already explains why they are unknown. */
    TargetTrial judging(StateFindings found) {
        if (found.verdict() == Verdict.UNKNOWN && !databasePasses()) {
            return this;
        }
        RunShare own = found.share(share.required());
        boolean decides = verdict() == null || (databasePasses() && found.verdict() != Verdict.MET);
        // The saved scenario is one run, in which one rare stall must not decide the p99.
        double seconds = StateTest.LONGER * found.seconds();
        CellMeasurement judged = measured.withStates(statesIn(found), found.missed(), own.reason(), seconds);
        return new TargetTrial(system, row, target, runs, shown, judged, decides ? own : share);
    }

    /** Returns this trial with the figures of its steady states. */
    TargetTrial withStates(List<PooledState> states) {
        CellMeasurement with = states.isEmpty() ? measured : measured.withStates(states, List.of(), null, 0);
        return new TargetTrial(system, row, target, runs, shown, with, share);
    }

    /** Returns each workload's figures before and after this failure. */
    List<PooledState> statesIn(StateFindings found) {
        return system.scenario().workloads().stream()
                .flatMap(each -> Stream.of(
                        found.state(each.name(), null),
                        found.state(each.name(), target.fault().id())))
                .toList();
    }

    /** Returns the cheapest form of the model that gave this verdict. */
    RunFidelity lowestFidelity() {
        return runs.stream()
                .map(each -> each.run.request().fidelity())
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** Returns true if conflicts cause the outage. The database keeps its full load then, so the outage is expensive to follow. */
    boolean hasConflicts() {
        return measured.sample().cause() == CauseKind.CONFLICTS;
    }

    public SystemTarget place() {
        return new SystemTarget(system, row, target);
    }

    public boolean passes() {
        return measured.passes();
    }

    /** Returns true if the target passes, or lacks only the place of the application. */
    public boolean databasePasses() {
        return passes() || measured.isUnplaced();
    }

    /** Returns true if a workload was not back within the RTO in some run. */
    public boolean isMissedBy(String workload) {
        return details()
                .map(each -> each.workloads() == null ? null : each.workloads().get(workload))
                .anyMatch(each -> each != null && (!each.is(ExtentKind.MEASURED) || each.seconds() > row.rtoSeconds()));
    }

    /** Returns the scenario of the worst run. */
    public String scenarioText() {
        String failure = FailureNames.of(row.name()) + " (" + target.label() + ")";
        return shown.run.textOf(measured, "What happens in this failure? " + failure + ".");
    }

    public Stream<EffectDetail> details() {
        return details(runs.stream());
    }

    private static Stream<EffectDetail> details(Stream<TargetRun> some) {
        return some.map(each -> each.measured.effect()).filter(Objects::nonNull).map(FailureEffect::detail);
    }

    /** Returns the details of the runs that have the same form of the model as the shown one. */
    public Stream<EffectDetail> detailsInShownForm() {
        return details(runs.stream()
                .filter(each ->
                        each.run.request().fidelity() == shown.run.request().fidelity()));
    }
}
