package dsqlsim.run.conclude;

import dsqlsim.ledger.Settings;
import dsqlsim.measure.ResultBuilder;
import dsqlsim.measure.plan.MeasurePlan.ObjectiveTarget;
import dsqlsim.metric.Measures;
import dsqlsim.report.Confirmation;
import dsqlsim.report.FaultResult;
import dsqlsim.report.RunRole;
import dsqlsim.report.WorkloadResult;
import dsqlsim.run.play.FinishedRun;
import dsqlsim.run.play.SeedSeries;
import dsqlsim.scenario.Scenario;
import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.WarningKind;
import java.util.ArrayList;
import java.util.List;

/** Collects every doubt of a finished run before its verdict. The headline names the first that withholds a pass. */
record RunDoubts(FinishedRun run, ResultBuilder builder, Measures measures, RunRole role) {

    static final String REPEAT = "add --repeat " + Confirmation.ENOUGH_RUNS;

    /** The faults have their facts, and no verdicts yet. */
    List<Doubt> all(List<FaultResult> faults, List<WorkloadResult> workloads, List<ObjectiveTarget> objectives) {
        boolean alone = role == RunRole.ALONE;
        List<Doubt> doubts = new ArrayList<>();
        // A driver can measure a real system, to which no doubt about the model or its faults applies.
        if (!run.isDriven()) {
            doubts.addAll(run.stated().doubts());
            doubts.addAll(new ConnectionWarnings(run).doubts());
            doubts.addAll(new ExpiringConnections(run, measures).doubts());
            doubts.addAll(run.system().doubts());
            doubts.addAll(new OmittedOutages(run, builder.events()).doubts(faults));
            doubts.addAll(new LateRefusals(run, faults, () -> builder.withPeriods(workloads)).doubts());
            doubts.addAll(LatencyMargins.doubts(run, measures));
            doubts.addAll(new FaultDoubts(run, builder, objectives, alone).all(faults));
            doubts.addAll(new UnfinishedOperations(run, faults, alone).doubts());
        }
        doubts.addAll(new ImportDoubts(run).all());
        doubts.addAll(run.clients().doubts());
        if (alone) {
            doubts.addAll(new SilentTypes(run, builder, runs()).doubts(faults));
        } else {
            // In a study, a failure may spare the clients of an architecture.
            doubts.removeIf(each -> each.kind() == WarningKind.UNUSED_ZONE);
        }
        if (alone && runs() < Confirmation.ENOUGH_RUNS && !isSeedOfStudy()) {
            ChanceDoubts chance = new ChanceDoubts(run, builder, measures);
            doubts.replaceAll(
                    each -> each.kind() == WarningKind.RANDOM_CHOICE ? chance.untilDetection(each, faults) : each);
            doubts.addAll(chance.all(faults, workloads));
        } else {
            doubts.removeIf(each -> each.kind().isAboutChance());
        }
        return doubts;
    }

    /** Returns true if a study measures chance with other seeds, or did so before it saved this run. */
    private boolean isSeedOfStudy() {
        SeedSeries series = run.options().series();
        Settings settings = run.scenario().settings();
        return (series != null && series.ofStudy())
                || (run.scenario().oneRun()
                        && settings.overridden(Scenario.STUDY_SEED)
                        && settings.text(Scenario.STUDY_SEED).equals("on"));
    }

    /** Returns the number of runs that are judged together with this one. */
    private int runs() {
        return run.options().series() == null
                ? run.scenario().repeat()
                : run.options().series().judgedRuns();
    }
}
