package dsqlsim.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.internal.AssessmentRequest;
import dsqlsim.explore.internal.GeneratedFailure;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Library;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.ScenarioReader;
import dsqlsim.testing.Campaign;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The generator fits systems that were not written for it. */
@Tag("slow")
class FailureGeneratorTest {
    @Test
    @Tag("campaign")
    void onePassReachesEveryTargetWithValidScenarios() throws InvalidScenario {
        List<String> objectives = List.of(
                "objectives={application: {rto: 4h}, infrastructure: {rto: 3s}, zone: {rpo: 0s}, region: {rto: 5m}}");
        int checked = 0;
        for (String name : Campaign.cases(3, Library.NAMES)) {
            Campaign.running(name);
            Scenario system = ScenarioReader.read(name + ".yaml", Library.bundled(name), objectives);
            if (AssessmentRequest.of(system).refusal().isPresent()) {
                continue;
            }
            FailureGenerator generator = new FailureGenerator(system, List.of());
            List<String> labels = new ArrayList<>();
            for (int number = 0; number < generator.sources().size(); number++) {
                VariedFailure failure = generator.generate(1, number);
                labels.add(failure.label());
                Checked.read(failure.text());
                for (GeneratedFailure each : failure.smaller()) {
                    Checked.read(each.text());
                    assertThat(each.smaller()).hasSizeLessThan(failure.smaller().size());
                }
            }
            assertThat(labels)
                    .containsExactlyInAnyOrderElementsOf(generator.sources().stream()
                            .map(each -> each.kind() + ": " + each.target())
                            .toList());
            checked++;
        }
        assertThat(checked).isPositive();
    }
}
