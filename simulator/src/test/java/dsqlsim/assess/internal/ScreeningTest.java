package dsqlsim.assess.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.internal.CellMeasurement.ObjectivePart;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A change that changes nothing must not remove a problem. */
@Tag("slow")
class ScreeningTest {
    /** The writer saturates when it slows down, but not in the light form. */
    private static final String BUSY = """
            dsqlsim: 1
            duration: 30s
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            workload:
              - {arrivals: 100/s, transactions: {reads: 1, writes: 1}, timeout: 2s, application: external}
            """;

    @ParameterizedTest
    @ValueSource(strings = {"", "objectives: {infrastructure: {rto: 30s}}"})
    void theUnchangedSystemKeepsItsProblem(String objectives) {
        SystemFile system = Assessments.system(BUSY + objectives);
        FailureRow row = Assessments.row(system, "slow");
        Trials trials = Assessments.trials();
        Symptom symptom = new Symptom(trials.target(system, row, row.targets().get(0)), ObjectivePart.RTO);
        SystemTarget place = symptom.trial().place();

        assertThat(symptom.harm()).isGreaterThan(3_600);
        assertThat(trials.screened(place).measured().harm(ObjectivePart.RTO)).isZero();
        assertThat(trials.screening(List.of(symptom)).screened(place).measured().harm(ObjectivePart.RTO))
                .isGreaterThan(3_600);
    }
}
