package dsqlsim.assess.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.advice.Assessments;
import dsqlsim.assess.matrix.CellMeasurement.ObjectivePart;
import dsqlsim.report.AssessmentResult.FailureEffect;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class SymptomTest {
    private static final String SYSTEM = """
            dsqlsim: 1
            duration: 60s
            topology: {architecture: dsql-single-region, regions: [us-east-1]}
            workload: [{name: web, arrivals: 10/s, transactions: {writes: 1}, retry: none}]
            faults: [{id: first, at: 10s, conflict: {share: %d%%}}]
            objectives: {rto: 5s}
            """;

    @Test
    void aSmallerShareOfFailuresIsNoImprovementIfItLastsFarLonger() {
        TargetTrial steady =
                Assessments.firstTarget(Assessments.system(SYSTEM.formatted(70), Assessments.FEW_RUNS), "first");
        CellMeasurement milder = Assessments.firstSeedOfRow(SYSTEM.formatted(15), "first");
        assertThat(new Symptom(steady, ObjectivePart.RTO).isHalvedIn(milder)).isTrue();

        assertThat(new Symptom(recurring(steady), ObjectivePart.RTO).isHalvedIn(milder))
                .isFalse();
    }

    /** Returns a trial with the same downtime in ten times the observed time. */
    private static TargetTrial recurring(TargetTrial trial) {
        CellMeasurement run = trial.measured();
        FailureEffect was = run.effect();
        FailureEffect effect = new FailureEffect(
                was.rto(),
                was.back(),
                was.degradation(),
                10 * was.observed(),
                was.rpo(),
                was.parts(),
                was.unknown(),
                was.service(),
                was.detail());
        CellMeasurement longer = new CellMeasurement(
                run.verdict(),
                run.rtoVerdict(),
                run.rpoVerdict(),
                effect,
                run.evidence(),
                run.duration(),
                run.normal(),
                run.sample(),
                run.harm(),
                run.lacksPlace());
        return new TargetTrial(
                trial.system(), trial.row(), trial.target(), trial.runs(), trial.shown(), longer, trial.share());
    }
}
