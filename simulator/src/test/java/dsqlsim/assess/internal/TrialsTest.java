package dsqlsim.assess.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.internal.CellMeasurement.RunEvidence;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.AssessmentResult.ServiceCurve;
import dsqlsim.report.Verdict;
import dsqlsim.run.Tasks;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The number of runs that a target gets, with RTOs that the test dictates. The objective is 60 s. */
class TrialsTest {
    private static final SystemFile SYSTEM = Assessments.system(Assessments.resource("no-endpoint"));

    private int simulated;

    private TargetTrial trial(double... rto) {
        Trials trials = new Trials(run -> measured(rto[simulated++ % rto.length]), Tasks.IN_TURN, () -> {});
        FailureRow row = SYSTEM.judgedFailures().get(0);
        FailureRow one = new FailureRow(
                row.name(),
                row.disruption(),
                row.objective(),
                true,
                row.targets().subList(0, 1));
        TargetTrial first = trials.row(SYSTEM, one).get(0);
        assertThat(trials.row(SYSTEM, one)).as("a repeated request").containsExactly(first);
        assertThat(simulated).isEqualTo(first.runs());
        return first;
    }

    private static CellMeasurement measured(double rto) {
        Verdict verdict = rto <= 60 ? Verdict.MET : Verdict.MISSED;
        FailureEffect effect =
                new FailureEffect(rto, rto, null, 100, 0.0, Map.of(), null, new ServiceCurve(0, 1, List.of()));
        RunEvidence evidence =
                new RunEvidence(null, null, "", "", 1, List.of(), List.of(), null, false, false, false, false, 0);
        return new CellMeasurement(verdict, verdict, Verdict.MET, effect, evidence, 100, null);
    }

    @Test
    void oneRunSettlesAnRtoFarBelowTheObjective() {
        assertThat(trial(4).runs()).isEqualTo(1);
    }

    @Test
    void oneRunSettlesAnRtoFarAboveTheObjective() {
        assertThat(trial(200).runs()).isEqualTo(1);
    }

    @Test
    void threeRunsSettleAFixedRtoNearTheObjective() {
        assertThat(trial(50, 50.5, 49.5).runs()).isEqualTo(3);
    }

    @Test
    void aRandomRtoNearTheObjectiveIsCountedOverTwentyRuns() {
        TargetTrial trial = trial(40, 55, 45, 70, 50);
        assertThat(trial.runs()).isEqualTo(20);
        assertThat(trial.met()).isEqualTo(16);
        assertThat(trial.passes()).isFalse();
        assertThat(trial.replication()).isEqualTo(3);
    }
}
