package dsqlsim.run.estimate;

import dsqlsim.kernel.LoadScale;
import dsqlsim.report.RunEstimate;
import dsqlsim.report.RunEstimate.ShortenedPeriod;
import dsqlsim.report.RunResult;
import dsqlsim.run.conclude.Reproduction;
import dsqlsim.run.conclude.Trial;
import dsqlsim.run.scale.RunFidelity;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.Scenario;
import dsqlsim.vocabulary.Warning;
import dsqlsim.vocabulary.WarningKind;
import java.util.List;
import java.util.Objects;

/** The scale model of a run with {@link Scenario#ESTIMATE}, and the marks that its result gets. */
final class EstimatedRun {
    private final Scenario stated;
    private final ScaleModel model;

    /** {@code stated} is the real system, whose values a report names. */
    EstimatedRun(Scenario stated, ScaleModel model) {
        this.stated = stated;
        this.model = model;
    }

    /** Marks a result as an estimate. Unless its run was exact, each close call becomes unknown. */
    public RunResult mark(Trial trial, CloseCalls calls, List<ShortenedPeriod> periods, boolean checks) {
        RunResult sample = trial.result();
        boolean sparse = model.heartbeatNanos() > 0;

        boolean approximate = model.scalesLoad() || sparse || !periods.isEmpty() || calls.lacksControlRun();
        RunResult judged = approximate ? calls.judged(trial.evidence()) : sample;
        RunEstimate estimate = new RunEstimate(
                model.factor(RunFidelity.SCALED),
                periods,
                sparse ? LoadScale.READ_CHECKS : List.of(),
                Reproduction.exact(stated, sample.run().seed(), checks),
                model.scalesLoad() ? null : Objects.requireNonNullElse(model.obstacle(), "it is small enough"),
                calls.reasons());

        return judged.toBuilder()
                .run(sample.run().estimated(estimate))
                .addFirstWarnings(List.of(new Warning(WarningKind.REDUCED_RUN, estimate.warning())))
                .build();
    }
}
