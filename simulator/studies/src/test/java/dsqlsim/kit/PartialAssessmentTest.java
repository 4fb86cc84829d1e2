package dsqlsim.kit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.report.AssessmentStage;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PartialAssessmentTest {
    @Test
    @Tag("slow")
    void anAssertionFailsOnWhatWasNotAssessed() {
        AssessmentOutcome outcome = Dsqlsim.yaml("""
                dsqlsim: 1
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                workload: [{arrivals: 2/s, timeout: 2s, transactions: {writes: 1}, application: external}]
                settings: {measure.pass-share: 75%}
                objectives: {zone: {rto: 10m}, region: {rto: 10m}}
                """).assess(AssessmentStage.MATRIX, List.of("zone"));

        outcome.survives("zone");
        assertThatThrownBy(outcome::hasSafeMargins).hasMessageContaining("stopped before its margins");
        assertThatThrownBy(() -> outcome.survives("region")).isInstanceOf(IllegalArgumentException.class);
    }
}
