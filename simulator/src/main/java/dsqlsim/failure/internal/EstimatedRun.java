package dsqlsim.failure.internal;

import dsqlsim.architecture.Architecture;
import dsqlsim.kernel.internal.LoadScale;
import dsqlsim.measure.Measures;
import dsqlsim.measure.internal.SampleWeights;
import dsqlsim.report.RunEstimate;
import dsqlsim.report.RunEstimate.ShortenedPeriod;
import dsqlsim.report.RunResult;
import dsqlsim.run.Reproduction;
import dsqlsim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The scale model of a run with {@link Scenario#ESTIMATE}, and the marks that its result gets. */
public final class EstimatedRun {
    private final Scenario stated;
    private final ScaleModel model;
    private final Scenario simulated;

    public EstimatedRun(Scenario scenario, Architecture architecture) {
        stated = scenario.forOneRun();
        model = ScaleModel.forEstimate(scenario, architecture);
        simulated = model.apply(scenario.exact(), RunFidelity.SCALED);
    }

    /** Returns the real system, whose values a report names. */
    public Scenario stated() {
        return stated;
    }

    /** Returns the system to simulate. */
    public Scenario simulated() {
        return simulated;
    }

    /** Returns the reason why a heavy load is not scaled, as a clause. */
    public Optional<String> obstacle() {
        return Optional.ofNullable(model.obstacle());
    }

    /** Marks the result of {@link #simulated} as an estimate, and makes each close call unknown. */
    public RunResult mark(RunResult sample, Measures measures, SampleWeights weights, boolean checks) {
        List<ShortenedPeriod> periods = weights.periods();
        boolean sparse = model.heartbeatNanos() > 0;
        CloseCalls calls = new CloseCalls(simulated, sample, measures, weights.highest());
        RunResult judged = model.scalesLoad() || sparse || !periods.isEmpty() ? calls.judged() : sample;
        RunEstimate estimate = new RunEstimate(
                model.factor(RunFidelity.SCALED),
                periods,
                sparse ? LoadScale.READ_CHECKS : List.of(),
                Reproduction.exact(stated, sample.run().seed(), checks),
                model.scalesLoad() ? null : obstacle().orElse( "it is already small"),
                calls.reasons());
        List<String> warnings = new ArrayList<>(List.of(estimate.note()));
        warnings.addAll(sample.warnings());
        return judged.toBuilder()
                .run(sample.run().estimated(estimate))
                .warnings(warnings)
                .build();
    }
}
